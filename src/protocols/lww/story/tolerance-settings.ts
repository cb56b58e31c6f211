import {
  eventsOfKind,
  type FinishedRun,
  type FoundStep,
  type SettingChange,
  type Trace,
} from '../../../core/sim/define.ts';
import { compareTimes, payloadAt, stepsIn, type Version } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (change.name !== 'stamps' || scenario.flaws.length > 0) return undefined;
  const writes = stepsIn('accept', trace);
  if (new Set(writes.map(({ detail }) => detail.key)).size === writes.length)
    return 'No key is written twice, so no timestamps are ever compared.';
  const discards = stepsIn('discard', trace).map(({ detail }) => detail);
  const former = stepsIn('discard', before.trace).map(({ detail }) => detail);
  const reversed = discards.findLast((one) =>
    former.some((old) => old.winner === one.loser && old.loser === one.winner),
  );
  const contest = reversed ?? discards.at(-1);
  const winner = writes.find(({ detail }) => detail.write === contest?.winner);
  const loser = writes.find(({ detail }) => detail.write === contest?.loser);
  if (winner === undefined || loser === undefined) return undefined;
  const [won, lost] = [winner, loser].map(({ detail }) => `${detail.key}=${detail.value}`);
  if (compareTimes(winner.detail.stamp, loser.detail.stamp) === 0)
    return `${won} and ${lost} get equal timestamps, so the higher replica, ${winner.process}, wins the tie.`;
  if (!reversed && hasSeen(winner, loser, trace))
    return `${winner.process} has seen ${lost} when it accepts ${won}, so ${won} gets the higher timestamp with either clock.`;
  return change.now === 'lamport'
    ? `Lamport timestamps count writes and ignore the time: ${won} gets ${winner.detail.stamp.time}, and beats ${lost} with ${loser.detail.stamp.time}.`
    : `A hybrid timestamp follows the latest clock time that its replica knows of, and by that ${won} comes after ${lost}.`;
}

function hasSeen(winner: FoundStep<Version>, loser: FoundStep<Version>, trace: Trace): boolean {
  if (winner.process === loser.process) return loser.id < winner.id;
  return eventsOfKind(trace, 'receive').some(
    (id) =>
      id < winner.id &&
      trace.lanes[trace.lane(id)] === winner.process &&
      payloadAt('Spread', trace, trace.cause(id))?.versions.some(({ write }) => write === loser.detail.write),
  );
}
