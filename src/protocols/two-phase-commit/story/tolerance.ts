/** A transaction needs everybody. Only its decision can be learned from a peer. */
import { say } from '#say';
import { triggerOf, wipedAt } from '../../common/past-events.ts';
import type { Incident, ProcessId, Scenario, Tolerance } from '../../toolkit.ts';
import { eventsOfKind, isServer, reasonTable } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { endings } from './outcome.ts';

type Run = Incident<typeof messages, typeof steps>;

const DECIDES_ALONE = ['guess-when-in-doubt', 'decide-alone'];
const LOCKED = '{to} has voted yes, so it keeps its data locked until it knows the decision.';

const isDatabase = (id: ProcessId, scenario: Scenario): boolean => isServer(id, scenario) && !isCoordinator(id);
const txnOf = ({ payload }: Run): number | undefined => payload('Prepare', 'Vote', 'Decision')?.txn;
const decisionOf = ({ steps }: Run, process: ProcessId, txn?: number) =>
  steps('decide', process).find(({ detail }) => detail.txn === txn);

/** Three-phase commit has these too. */
export const commitReasons = reasonTable<typeof messages, typeof steps>((when) => [
  when({ on: 'wipe', process: isDatabase })
    .and(
      (run) =>
        endings(run).splits.length === 0 &&
        run.scenario.initial[run.process] === undefined &&
        run.earlier('vote', run.process).every(({ detail }) => !detail.yes),
    )
    .tolerated('{process} has not voted yes yet, so its disk holds no promise that it could forget.'),
  when({ on: 'crash', process: isDatabase, unless: DECIDES_ALONE })
    .and((run) => keepsPromise(run.process, run) && endings(run).splits.length === 0)
    .tolerated(({ process, earlier, later }) => {
      const vote = earlier('vote', process).at(-1)?.detail;
      const end = vote?.yes && later('decide', process).find(({ detail }) => detail.txn === vote.txn);
      return (
        end &&
        say`${process} keeps its yes vote on disk, so after its restart it learns the decision and ${end.detail.outcome}s.`
      );
    }),
  { provided: ({ hit }) => hit().length === 1 },
  when({ on: ['drop', 'delay'], types: ['Prepare', 'Vote'], unless: ['ignore-a-no'] }).ifHarmless((run) => {
    const others = run.steps('vote').filter(({ process }) => process !== run.from && process !== run.to);
    const no = others.find(({ detail }) => detail.txn === txnOf(run) && !detail.yes);
    return no && say`${no.process} votes no, and one no aborts the transaction, whatever the others vote.`;
  }),
  when({ on: 'delay', types: ['Prepare', 'Vote'] })
    .and((run) => endings(run).commits.includes(txnOf(run) ?? -1))
    .tolerated('A commit needs every vote, so all wait for the slowest database, which still beats the timeout.'),
  { provided: (run) => run.steps('vote', run.to).some(({ detail }) => detail.txn === txnOf(run) && detail.yes) },
  when({ on: ['drop', 'delay'], types: ['Decision'], unless: DECIDES_ALONE })
    .and((run) => keepsPromise(run.to, run) && !decisionOf(run, run.to, txnOf(run)))
    .harmful(LOCKED),
  when({ on: ['drop', 'delay'], types: ['Decision'], unless: DECIDES_ALONE })
    .and((run) => keepsPromise(run.to, run) && (decisionOf(run, run.to, txnOf(run))?.id ?? 0) > run.send)
    .tolerated(LOCKED),
]);

const ownReasons = reasonTable<typeof messages, typeof steps>((when) => [
  when({ timer: 'inquiry', unless: DECIDES_ALONE }).tolerated(
    'At this timeout a database only asks for the decision, and never decides alone.',
  ),
  when({ on: ['drop', 'delay'], types: ['Ack'], unless: ['forget-decision'] }).tolerated(
    'The commit is already final, and “done” only lets the coordinator forget it.',
  ),
  when({ on: ['drop', 'delay'], types: ['AskOutcome'], unless: DECIDES_ALONE })
    .and(({ hit, later }) => hit().every((ask) => later('decide', ask.from).some(({ id }) => id > ask.id)))
    .tolerated('A database in doubt keeps asking until it learns the decision.'),
  when({ on: 'crash', process: isDatabase }).ifHarmless(({ process, restart, later, received }) => {
    const last = later('decide').findLast((one) => isCoordinator(one.process));
    const vote = received('Vote').find(({ from, payload }) => from === process && payload.txn === last?.detail.txn);
    const isCounted = restart === undefined && last && vote && vote.id < last.id;
    return isCounted && say`${process} has already sent its vote, so ${last.process} can decide without it.`;
  }),
]);

export const tolerance: Tolerance = {
  despite: ['forget-vote', 'forget-decision', 'guess-when-in-doubt', 'ignore-a-no'],
  needs({ scenario: { processes } }) {
    const rule = 'a transaction needs the coordinator and every database';
    return [
      { among: processes, count: processes.length, by: processes.filter(isCoordinator), noun: 'processes', rule },
    ];
  },
  recoveries: ({ scenario, trace }) =>
    stepsIn('decide', trace).flatMap(({ id, at, process }) => {
      const answer = triggerOf(trace, id);
      if (answer?.kind !== 'receive' || answer.type !== 'Decision' || isCoordinator(answer.from)) return [];
      const text = say`${process} asks the other databases, and learns the decision from ${answer.from}.`;
      return { at, process, without: scenario.processes.filter(isCoordinator), text };
    }),
  reasons: [...commitReasons, ...ownReasons],
};

/** The database still has its yes vote after any restart in this run. */
function keepsPromise(process: ProcessId, run: Run): boolean {
  const { scenario, trace } = run;
  const restarts = eventsOfKind(trace, 'restart').some((id) => trace.lanes[trace.lane(id)] === process);
  return wipedAt(run, process) < 0 && !(restarts && scenario.flaws.includes('forget-vote'));
}
