/** Can this history occur? Not if it needs each of two values to have the higher tag. */

import type { ExamAction, HeldRun, ProcessId, ViolatedClaim } from '../../toolkit.ts';
import { exam, joined, numberOf, present } from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import { isNewer } from '../algorithm/entry.ts';
import { beginAction, begunCount, isIdle, queryArrivals, writeArrivals } from './actions.ts';
import {
  type Call,
  describeRegister,
  entryOf,
  historyTable,
  NO_WRITE_BACK,
  type RegisterState,
  readRegister,
  readsIn,
  startWith,
  tellRegister,
  tellTagOrder,
} from './register.ts';

const OPERATIONS = { write: 3, read: 3 };

export const histories = exam<RegisterState>({
  form: 'occur',
  id: 'occur-history',
  title: 'Can this history occur?',
  asks: 'Can each of these histories occur?',
  model: {
    start: (random) => startWith(3, 2, 2, random.chance(0.6)),
    situation: (start) =>
      joined([describeRegister(start), start.options.writeBack ? 'Reads write back, as in ABD.' : NO_WRITE_BACK]),
    note: 'Tags compare by version. Of equal versions, the higher client number wins. A bar lasts from call to answer. Messages may be lost or late. Each table is a whole run.',
    actions: (run) => run.scenario.clients.flatMap((id) => actionsOf(run, id)),
    read: readRegister,
    show: (state) => [historyTable(state)],
    tell: tellRegister,
  },
  // Enough for all operations to return.
  steps: [20, 20],
  interest,
  alter(state, random) {
    const changed = random.oneOf(readsIn(state));
    const { value } = random.oneOf(state.entries);
    return { ...state, history: state.history.map((one) => (one === changed ? { ...one, value } : one)) };
  },
  violated,
  explain,
});

/** C1 and C2 write, and the others read. A write lingers at its first replica, where reads can find it or miss it. */
function actionsOf(run: HeldRun, id: ProcessId): readonly ExamAction[] {
  const op = numberOf(id) <= 2 ? 'write' : 'read';
  const { round } = run.stateOf(client, id);
  if (round !== null) {
    const weight = op === 'write' && round.heard.length > 0 ? 0.5 : 3;
    return [...queryArrivals(run, id), ...writeArrivals(run, id)].map((one) => ({ ...one, weight }));
  }
  if (begunCount(run, op) === OPERATIONS[op]) return [];
  const begin = beginAction(run, id, op);
  // C1 loses ties, so its later write can get the lower tag while C2 is writing.
  if (id === 'C1') return [{ ...begin, weight: isIdle(run, 'C2') ? 3 : 12 }];
  if (op === 'write') return [{ ...begin, weight: 4 }];
  const isEarly = begunCount(run, 'write') < Math.min(2 + begunCount(run, 'read'), OPERATIONS.write);
  return [{ ...begin, counts: [1, 2, 2, 2], weight: isEarly ? 0.1 : 1 }];
}

/** Prefers reads that differ, and that look stale. */
function interest(state: RegisterState): number {
  const { history } = state;
  const reads = readsIn(state);
  const isWritten = (read: Call) =>
    history.some((one) => one.isWrite && one.value === read.value && one.from < read.to);
  const results = new Set(reads.map(({ value }) => value)).size;
  if (!reads.every(isWritten) || results < 2 || history.some(({ to }) => to === Infinity)) return 0;
  const doubts = doubtsIn(state);
  return doubts.some(({ earlier }) => !earlier.isWrite) ? 2 : Math.min(doubts.length, 1);
}

/** Each read that follows an operation with a later value. Values are written in the order of the alphabet. */
function doubtsIn(state: RegisterState): readonly { readonly read: Call; readonly earlier: Call }[] {
  return readsIn(state).flatMap((read) =>
    state.history
      .filter(({ value = '', to }) => value > (read.value ?? '') && to < read.from)
      .map((earlier) => ({ read, earlier })),
  );
}

function explain(state: RegisterState): string {
  const { history } = state;
  const doubts = doubtsIn(state);
  const inversion = doubts.find((one) => isNewer(entryOf(state, one.earlier.value), entryOf(state, one.read.value)));
  const { read, earlier } = present(inversion ?? doubts.at(-1), 'read that looks stale');
  const [first, second] = [earlier, read].map((one) => nameIn(history, one));
  return joined([
    inversion
      ? `This is a new-old inversion: ${first} finds the unfinished write of ${earlier.value} and does not write it back, so ${second} can still return ${read.value}.`
      : `The writes of ${read.value} and ${earlier.value} overlap, so ${read.value} can get the higher tag. Then ${second} is not stale, although it follows ${first}.`,
    tellTagOrder(state),
  ]);
}

function nameIn(history: readonly Call[], call: Call): string {
  return `${call.isWrite ? 'write' : 'read'} ${history.indexOf(call) + 1}`;
}

/** An operation that leaves its tag on W replicas sets a lower bound for each operation that begins afterwards. */
function violated({ history, writesBack }: RegisterState): ViolatedClaim | undefined {
  const orders = history
    .filter(({ isWrite }) => isWrite || writesBack)
    .flatMap((low) =>
      history
        .filter((high) => low.to < high.from && low.value !== high.value)
        .map((high) => ({
          low,
          high,
          says: `${nameIn(history, low)} ends before ${nameIn(history, high)} begins, so ${high.value} has a higher tag than ${low.value}`,
        })),
    );
  for (const one of orders) {
    const other = orders.find(({ low, high }) => low.value === one.high.value && high.value === one.low.value);
    if (other === undefined) continue;
    const proof = `Here ${one.says}. But ${other.says}.`;
    if (!one.low.isWrite || !other.low.isWrite)
      return {
        claim: 'Linearizability',
        because: `With write-back, every query meets the quorum of each finished read or write. ${proof}`,
      };
    return {
      claim: one.high.isWrite || other.high.isWrite ? 'No finished write is missed' : 'One order of writes',
      because: `As R + W > N, every query meets the quorum of each finished write. ${proof}`,
    };
  }
  return undefined;
}
