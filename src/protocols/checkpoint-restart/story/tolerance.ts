/** Independent tasks can move to another node. Nodes in step all wait for the slowest. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type Incident, type ProcessId, reasonTable, type Tolerance } from '../../toolkit.ts';
import { coordinatorIn, isInStep } from '../algorithm/coordinator.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { COORDINATOR } from '../algorithm/options.ts';

type Run = Incident<typeof messages, typeof steps>;

const inStep = ({ world }: Run): boolean => isInStep(coordinatorIn(world));
const nodeOf = ({ from, to }: Run): ProcessId => (from === COORDINATOR ? to : from);
const orderOf = ({ payload }: Run): number | undefined => payload('Order', 'Done')?.number;
const timesOut = (name: 'rollback' | 'wait' | 'exclude') => (run: Run) =>
  run.later(name).some(({ detail }) => detail.node === nodeOf(run) && detail.number === orderOf(run));
const isOnlyLate = (run: Run): boolean =>
  run.arrivals.length > 0 && !run.later('rollback').some(({ detail }) => detail.number === orderOf(run));

export const tolerance: Tolerance = {
  despite: ['skip-lost-steps'],
  recoveries: ({ trace }) =>
    stepsIn('exclude', trace).map(({ at, process, detail: { node } }) => ({
      at,
      process,
      without: [node],
      text: say`${process} takes the task back from ${node}, and any other node can do it.`,
    })),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { coordinator: COORDINATOR, node: nodeOf } },
    when({ on: 'duplicate' }).tolerated('Orders and their answers are numbered, so no task runs or counts twice.'),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and(timesOut('wait'))
      .tolerated('{coordinator} repeats the order to load until {node} answers.'),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and(timesOut('exclude'))
      .tolerated('{coordinator} takes the task back from {node}, and any node can do it.'),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and(timesOut('rollback'))
      .harmful('{coordinator} cannot tell a missing message from a failed node, so it restarts the whole job.'),
    when({ on: 'drop', hits: 'one', isRepeated: true })
      .and(({ payload }) => payload('Order')?.activity === 'ping')
      .tolerated('{coordinator} pings {to} again until it answers.'),
    when({ on: 'delay', hits: 'one' })
      .and((run) => isOnlyLate(run) && inStep(run))
      .tolerated('All nodes wait for the slowest, but {coordinator} does not time out on {node}.'),
    when({ on: 'delay', hits: 'one' })
      .and(isOnlyLate)
      .tolerated('The tasks are independent, so no other node waits for {node}.'),
    { provided: (run) => run.earlier('end').length === 0 && (!inStep(run) || run.scenario.flaws.length === 0) },
    when({ on: ['crash', 'wipe'], namedBy: 'rollback.node' })
      .and(inStep)
      .harmful(
        'Each step needs the state in the memory of {process}, so all nodes go back and repeat the unsaved steps.',
      ),
    { provided: (run) => wipedAt(run, COORDINATOR) < 0 },
    { names: { kept: (run) => (inStep(run) ? 'the last checkpoint' : 'the finished results') } },
    when({ on: 'crash', process: COORDINATOR, followedBy: 'end' })
      .and((run) => inStep(run) && run.earlier('checkpoint').length === 0)
      .tolerated('{process} has no checkpoint yet, so after its restart the job starts from the beginning.'),
    when({ on: 'crash', process: COORDINATOR, followedBy: 'end' }).tolerated(
      '{process} keeps {kept} on disk, so it goes on from there after its restart.',
    ),
  ]),
};
