/**
 * Servers that start with values: `initial S1 x=b`, `initial S3 x=a`. Every server has all that its successor has, and
 * a value of its own is a newer write on its way down. So every start is one that a run can reach.
 */
import type { EarlierWrite, ProcessId, Scenario, StateAccessors } from '../../toolkit.ts';
import { fail, readTexts } from '../../toolkit.ts';
import { isController } from './configuration.ts';
import {
  cleanOf,
  EARLIER_CLIENT,
  type History,
  NO_HISTORY,
  newestOf,
  objectsOf,
  orderCommand,
  withUpdate,
} from './objects.ts';
import type { ServerState, Stable } from './state.ts';

type Start = Pick<Scenario, 'processes' | 'initial'>;

/** `value`, `version` and `committed` are about this key. */
const USUAL_KEY = 'x';

export const initialServer: StateAccessors<ServerState> = {
  initial(values) {
    const derived = ['version', 'committed', 'epoch'].find((name) => Object.hasOwn(values, name));
    if (derived) return fail(`${derived} cannot be set. Give only values: the tail’s is the oldest, and is committed`);
    if (values.value !== undefined && values[USUAL_KEY] !== undefined)
      return fail(`value is the same as ${USUAL_KEY}: give only one of them`);
    // `impliedStorage` makes the history.
    return readTexts(values, () => undefined);
  },
  initialHelp: {
    KEY: 'the newest value of any key. By default it is the successor’s; another value is a newer write, not yet committed',
    value: `the same as ${USUAL_KEY}`,
  },
  initialOf: ({ objects }) =>
    Object.fromEntries(objects.versions.entries().map(([key]) => [key, newestOf(objects, key)?.value ?? null])),
  fields: ({ objects, acked }) => ({
    value: newestOf(objects, USUAL_KEY)?.value ?? null,
    version: newestOf(objects, USUAL_KEY)?.version ?? 0,
    committed: cleanOf(objects, USUAL_KEY, acked)?.value ?? null,
  }),
};

/** From the tail to the head. */
function historiesAtStart({ processes, initial }: Start): ReadonlyMap<ProcessId, History> {
  const histories = new Map<ProcessId, History>();
  let history = NO_HISTORY;
  let objects = objectsOf(history);
  for (const id of processes.filter((one) => !isController(one)).reverse()) {
    for (const [name, given] of Object.entries(initial[id] ?? {})) {
      const [key, value] = [name === 'value' ? USUAL_KEY : name, String(given)];
      if (newestOf(objects, key)?.value === value) continue;
      const write = { op: 'write', key, value, expected: null, client: EARLIER_CLIENT } as const;
      const update = orderCommand(history, objects, { ...write, request: history.length + 1 });
      history = history.push(update);
      objects = withUpdate(objects, update);
    }
    histories.set(id, history);
  }
  return histories;
}

export function impliedStorage(process: ProcessId, start: Start): Pick<Stable, 'history' | 'acked'> | undefined {
  const histories = historiesAtStart(start);
  const history = histories.get(process);
  const [tail = NO_HISTORY] = histories.values();
  return history?.length ? { history, acked: tail.length } : undefined;
}

export function earlierWrites(start: Start): readonly EarlierWrite[] {
  const [tail = NO_HISTORY, ...others] = historiesAtStart(start).values();
  const updates = (others.at(-1) ?? tail).slice(0);
  return updates.map(({ key, value, seq }) => ({ key, value: value ?? '', isFinished: seq <= tail.length }));
}
