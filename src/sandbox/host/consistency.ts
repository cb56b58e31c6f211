/** The consistency model that a module promises its clients, as a monitor. */
import { beginCheck, type HistoryModel } from '../../core/check/check-history.ts';
import { linearizabilityMonitor } from '../../core/check/monitor.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { NotVerifiable, type ReadSet } from '../../core/sim/protocol/any-order.ts';
import type { LiveWorld, Monitor, StateClaim } from '../../core/sim/protocol/claims.ts';
import { SOURCE } from './errors.ts';
import { type History, NO_HISTORY, withEvent } from './history.ts';
import type { CodeModule } from './validate-module.ts';

/** The budget of the search that checks a weaker model at the end of a run. */
const SEARCH_STEPS = 300_000;

type WeakerModel = Exclude<HistoryModel, 'linearizable'>;

export function consistencyMonitor(model: CodeModule['consistency']): readonly Monitor[] {
  if (model === 'none') return [];
  if (model === 'linearizable') return [withoutOwnOperations(linearizabilityMonitor('Herlihy and Wing 1990'))];
  return [weakerModelMonitor(model)];
}

/** The monitor sees an operation of the module's own as a read of the empty key, which nobody can write. */
function withoutOwnOperations<Memory>(monitor: Monitor<Memory>): Monitor<Memory> {
  return {
    ...monitor,
    observe: (memory, world, event) => {
      if (event.kind !== 'invoke' && event.kind !== 'respond') return monitor.observe(memory, world, event);
      const { client, args } = world.asked(event.operation);
      if (args === undefined) return monitor.observe(memory, world, event);
      const asRead: Pick<LiveWorld, 'asked' | 'answered'> = {
        asked: () => ({ client, op: 'read', key: '' }),
        answered: () => ({ result: null, status: 'ok' }),
      };
      // Not a spread: under `verify`, reading `now` is an error.
      return monitor.observe(memory, Object.assign(Object.create(world), asRead), event);
    },
  };
}

function isOnKey({ args }: Operation): boolean {
  return args === undefined;
}

function weakerModelMonitor(model: WeakerModel): Monitor<History> {
  const claim =
    model === 'sequential' ? 'One order explains what all clients see' : 'In the end all clients see the same';
  return {
    ...{ id: model, claim, type: 'safety', source: SOURCE, on: ['invoke', 'respond'], start: NO_HISTORY },
    untimed: untimed(model),
    observe: (history, world, event) => [withEvent(history, world, event), undefined],
    conclude: ({ operations }) => {
      const verdict = beginCheck(operations.slice(0).filter(isOnKey), model).advance(SEARCH_STEPS);
      if (verdict === undefined || verdict.verdict === 'undecided')
        return { holds: null, events: [], message: 'The history is too long to be decided.' };
      return {
        holds: verdict.verdict === 'holds',
        events: [],
        message: verdict.verdict === 'holds' ? '' : verdict.message,
      };
    },
  };
}

/** Operations by index in the workload. Time is logical: it counts invocations and responses. */
interface Past {
  readonly operations: ReadonlyMap<number, Operation>;
  readonly time: number;
}

const READ_SET: ReadSet = { steps: [], operations: true, sent: false, inFlight: false };

/** A run may end in any state, so `verify` checks the history in each. */
function untimed(model: WeakerModel): StateClaim<Past> {
  return {
    readings: () => READ_SET,
    learn: () => {},
    start: { operations: new Map(), time: 0 },
    remember: ({ operations, time }, world, event) => {
      if (event.kind !== 'invoke' && event.kind !== 'respond') return { operations, time };
      const index = event.operation;
      const open = { ...world.asked(index), invoke: time, return: null, result: null, status: 'unknown' as const };
      const invoked = operations.get(index);
      const operation = invoked === undefined ? open : { ...invoked, ...world.answered(index), return: time };
      return { operations: new Map(operations).set(index, operation), time: time + 1 };
    },
    see: () => ({ status: null, fields: new Map() }),
    judge: ({ operations }) => {
      const verdict = beginCheck([...operations.values()].filter(isOnKey), model).advance(SEARCH_STEPS);
      if (verdict === undefined) throw new NotVerifiable('A history is too long to be decided');
      return { message: verdict.verdict === 'violated' ? verdict.message : undefined, fields: [] };
    },
  };
}
