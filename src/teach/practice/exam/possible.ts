/** What is still possible? If a possibility has neither a run nor a reason, the state is not asked about. */

import { assert } from '../../../core/base/assert.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Possibility, PossibleKind } from '../../../core/questions/exam.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import type { Posed } from '../question.ts';
import { Play, withoutDetours } from './play.ts';
import { interestingPlay, MAX_ATTEMPTS, randomSetup } from './random-plays.ts';
import { commonParts, stepListOf } from './sheet.ts';
import { type Settled, yesOrNo } from './yes-or-no.ts';

/** Without a plan, so many random runs of so many further steps are tried. */
const SEARCH = { runs: 40, steps: 8 };

export function* drawPossible(
  protocol: ProtocolDefinition,
  kind: PossibleKind<unknown>,
  random: RandomSource,
): Pieces<Posed> {
  for (let tries = 0; ; tries += 1) {
    assert(tries < MAX_ATTEMPTS, `${kind.id} has a run or a reason for each possibility`);
    const play = yield* interestingPlay(randomSetup(protocol, kind, random), kind, random);
    if (kind.closing !== undefined && !play.take({ action: kind.closing, to: [] })) continue;
    const parts = yield* settle(play, kind.possibilities(play.state), random);
    if (parts === undefined) continue;
    const asked = yesOrNo(kind, parts);
    const shown = kind.shows === 'state' ? { tables: play.tables() } : { tables: [], list: stepListOf(play) };
    return { ...commonParts(play, asked.answer), ...asked, picture: { kind: 'sheet', ...shown } };
  }
}

function* settle(
  play: Play,
  possibilities: readonly Possibility<unknown>[],
  random: RandomSource,
): Pieces<readonly Settled[] | undefined> {
  const parts: Settled[] = [];
  for (const possibility of possibilities) {
    const { words: name, why, whyNot, isReached } = possibility;
    if (whyNot !== undefined) {
      parts.push({ name, whyNot });
      continue;
    }
    const found = yield* reach(play, possibility, random);
    if (found === undefined) return undefined;
    parts.push({
      name,
      why,
      from: play.taken.length,
      play: yield* withoutDetours(found, play, ({ state }) => isReached(state)),
    });
  }
  return parts;
}

function* reach(from: Play, { plan, isReached }: Possibility<unknown>, random: RandomSource): Pieces<Play | undefined> {
  if (isReached(from.state)) return from;
  const end = from.taken.length + SEARCH.steps;
  for (let runs = 0; runs < (plan ? 1 : SEARCH.runs); runs += 1) {
    const play = new Play(from.setup, from);
    if (plan) plan((action, to = []) => play.take({ action, to }), play.run);
    else while (!isReached(play.state) && play.taken.length < end && play.takeRandom(random)) yield;
    if (isReached(play.state)) return play;
  }
  return undefined;
}
