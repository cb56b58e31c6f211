/** Is this change safe? A yes has its proof. A no is right only with a run that breaks a claim in the simulator. */

import * as strings from '#strings/practice-exam.ts';
import { present } from '../../../core/base/assert.ts';
import { joined } from '../../../core/base/words.ts';
import type { ExamChange, SafeKind } from '../../../core/questions/exam.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import type { Grader, Posed, Review } from '../question.ts';
import { breachIn, codeOf, playAnswer, type RunForm, SAFE, unsafeAnswer, verdictIn } from './own-run.ts';
import { Play, setupOf } from './play.ts';
import { commonParts, stepsText } from './sheet.ts';

/** For "unsafe" without a run that shows it. */
const WITHOUT_A_RUN = 0.5;
/** To break a change is the better exercise, so a safe one is drawn less often. */
const SHARE_OF_SAFE = 1 / 3;

export function drawSafe(protocol: ProtocolDefinition, kind: SafeKind<unknown>, random: RandomSource): Posed {
  const isSafe = random.chance(SHARE_OF_SAFE);
  return askChange(protocol, kind, random.oneOf(kind.changes.filter(({ brokenBy }) => !brokenBy === isSafe)), random);
}

export function askChange(
  protocol: ProtocolDefinition,
  { model, claims, promise }: SafeKind<unknown>,
  change: ExamChange,
  random: RandomSource,
): Posed {
  const text = `${change.start ?? model.start(random)}\n${change.lines}`;
  const form: RunForm = { kind: 'run', setup: setupOf(protocol, model, text), claims };
  const play = new Play(form.setup);
  const codes = change.brokenBy?.map((written) => {
    const [action = '', to = ''] = written.split(': ');
    const step = { action, to: to.split(' ') };
    const code = codeOf(play, step);
    play.take(step);
    return code;
  });
  const answer = codes ? unsafeAnswer(codes) : SAFE;
  const breach = codes && present(breachIn(form, play), `broken claim in the run for "${change.says}"`);
  const promised = claims.map(
    (id) =>
      present(
        protocol.monitors.find((one) => one.id === id),
        `claim ${id}`,
      ).claim,
  );
  const common = commonParts(play, text);
  return {
    ...common,
    situation: joined([common.situation, strings.safeMeans, promise ?? joined(promised)]),
    picture: { kind: 'sheet', tables: play.tables(0) },
    asks: strings.isThisSafe(change.says),
    form,
    answer,
    reasons: [{ says: joined([change.why, stepsText(play), breach]) }],
    exam: graderOf(form, answer, change.why),
  };
}

function graderOf(form: RunForm, answer: string, why: string): Grader {
  const runOf = (play: Play) => (play.taken.length === 0 ? undefined : { play, from: 0, to: play.taken.length });
  const score = (given: string) => {
    if (verdictIn(given) !== verdictIn(answer)) return 0;
    return answer === SAFE || breachIn(form, playAnswer(form, given)) ? 1 : WITHOUT_A_RUN;
  };
  const review = (given: string): readonly Review[] => {
    const ours = { says: why, isWrong: given !== '' && score(given) < 1, run: runOf(playAnswer(form, answer)) };
    const own = playAnswer(form, given);
    if (own.taken.length === 0) return [ours];
    const breach = breachIn(form, own);
    return [
      ours,
      {
        says: breach ? strings.yourRunBreaks(breach) : strings.yourRunBreaksNothing,
        isWrong: !breach,
        run: runOf(own),
      },
    ];
  };
  return { form: 'safe', score, review };
}
