/** Run it on paper: the key is the simulator's state after the given steps. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { PaperKind } from '../../../core/questions/exam.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import type { Posed } from '../question.ts';
import { releasedTraps } from '../traps.ts';
import { usualMistakes } from '../usual-mistakes.ts';
import { reviewTable } from './astray.ts';
import { shareRight, tableToFill } from './cells.ts';
import { wrongTables } from './mistaken.ts';
import type { Play } from './play.ts';
import { interestingPlay, randomSetup } from './random-plays.ts';
import { commonParts, stepListOf } from './sheet.ts';
import { toldIn } from './tell-step.ts';

/** Of so many runs, the one is asked that most traps get wrong. */
const CANDIDATES = 3;

export function* drawPaper(
  protocol: ProtocolDefinition,
  kind: PaperKind<unknown>,
  random: RandomSource,
): Pieces<Posed> {
  const usual = usualMistakes(
    protocol,
    kind.rules.map(({ definition }) => definition),
  );
  const traps = releasedTraps(protocol, kind) ?? usual;
  const setup = randomSetup(protocol, kind, random);
  const candidates: { readonly play: Play; readonly answers: number }[] = [];
  while (candidates.length < CANDIDATES) {
    const play = yield* interestingPlay(setup, kind, random);
    const wrong = yield* wrongTables(play, traps);
    candidates.push({ play, answers: new Set(wrong.map(({ answer }) => answer)).size });
  }
  const { play } = candidates.reduce((best, one) => (one.answers > best.answers ? one : best));
  const { form, answer } = tableToFill(play.tables());
  const steps = play.taken.map((_, place) => ({ says: `(${place + 1}) ${toldIn(play, place + 1)}` }));
  const explained = kind.explain ? [{ says: kind.explain(play.state), isWrong: false, run: undefined }] : [];
  return {
    ...commonParts(play, answer),
    picture: { kind: 'sheet', tables: kind.given?.(play.states[0]) ?? [], list: stepListOf(play) },
    asks: kind.asks,
    form,
    answer,
    reasons: [...steps, ...explained],
    exam: {
      form: 'paper',
      score: (given) => shareRight(answer, given),
      review: (given) => [...reviewTable(play, usual, kind.columnRules, given), ...explained],
    },
  };
}
