/** Each phase needs a quorum of replicas. */
import { say, type Words } from '#say';
import { count, type Incident, reasonTable, statesIn, type Tolerance, timeText } from '../../toolkit.ts';
import { liarsAt } from '../algorithm/lies.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { quorumOf, toleratedLiars } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';

const FAILURES = ['wipe', 'crash', 'pause', 'isolate'];
const ONCE = 'Each replica counts only once, however often its message arrives.';

export const tolerance: Tolerance = {
  despite: ['no-commit-phase', 'small-quorums', 'first-reply'],
  needs: ({ scenario, world }) =>
    statesIn(replica, world)
      .slice(0, 1)
      .map(({ self }) => quorumOf(self))
      .map((count) => ({ among: scenario.processes, count, noun: 'replicas', rule: `a quorum needs ${count}` })),
  recoveries: ({ scenario: { processes }, trace }) =>
    stepsIn('new-view', trace).map(({ at, process, detail: { view } }) => ({
      at,
      process,
      without: processes.filter((_, place) => place === (view - 1) % processes.length),
      text: say`A quorum replaces the silent primary: ${process} starts view ${view} at ${timeText(at)}.`,
    })),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'duplicate' }).ifHarmless({
      Request: 'A replica executes each request only once, however often it arrives.',
      PrePrepare: 'A backup accepts only one request for each number in a view.',
    }),
    when({ on: 'duplicate', types: ['Prepare', 'Commit', 'ViewChange', 'Checkpoint'] }).ifHarmless(ONCE),
    when({ on: 'duplicate', types: ['Reply'], unless: ['first-reply'] }).ifHarmless(ONCE),
    {
      provided: ({ trace: { operations } }) =>
        operations.length > 0 && operations.every(({ status }) => status === 'ok'),
    },
    when({ on: 'corrupt', unless: 'any flaw' }).tolerated(tellFaulty),
    when({ on: 'wipe', unless: 'any flaw' }).ifHarmless(tellFaulty),
    { names: { enough: ({ scenario }) => toleratedLiars(scenario.processes.length) + 1 } },
    when({ on: 'drop', hits: 'one', types: ['Reply'], unless: ['first-reply'] }).ifHarmless(
      'The client needs only {enough} equal replies, not one from every replica.',
    ),
  ]),
};

function tellFaulty({ scenario, process }: Pick<Incident, 'scenario' | 'process'>): Words | false {
  const { processes, faults, duration } = scenario;
  const most = toleratedLiars(processes.length);
  const failed = faults.flatMap((one) => (FAILURES.includes(one.kind) && 'process' in one ? one.process : []));
  const faulty = processes.filter((id) => [...liarsAt(scenario, duration), ...failed].includes(id));
  const hasCut = faults.some(({ kind }) => kind === 'cut' || kind === 'partition');
  if (hasCut || !faulty.includes(process) || faulty.length > most) return false;
  return say`Among ${processes.length} replicas PBFT tolerates ${count(most, 'faulty one')}: the others are a quorum without ${process}.`;
}
