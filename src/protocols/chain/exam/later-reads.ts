/** What can a read still return? An update keeps its position until every server that has it has crashed. */

import { exam, hash, listOf, type Possibility, present, RandomSource } from '../../toolkit.ts';
import { actions, reweighted } from './actions.ts';
import { model } from './model.ts';
import { type ChainState, MAX_UPDATES, type ServerRow, serversIn, spreadOf } from './state.ts';

const ROWS = 4;

export const laterReads = exam<ChainState>({
  form: 'possible',
  id: 'possible-reads',
  title: 'What can a read still return?',
  asks: 'Now messages flow again, and each client without an answer may resend its update, or give up. Can a later read return exactly this list, with at most this number of further crashes?',
  model: {
    ...model,
    actions: (run, taken) =>
      reweighted(actions(run, taken), { ack: 0, read: 0, crash: Number(serversIn(run).length > 4) }),
  },
  steps: [7, 9],
  shows: 'steps',
  interest(state) {
    const { servers, updates } = state;
    const committed = servers.at(-1)?.history.length ?? 0;
    if (servers.length > 4 || updates.length < MAX_UPDATES || ![1, 2].includes(committed) || spreadOf(servers) < 3)
      return 0;
    const rows = rowsFor(state);
    const isVaried = rows.every(({ crashes }) => rows.filter((one) => one.crashes === crashes).length <= ROWS / 2);
    return Number(isVaried);
  },
  possibilities: (state) => rowsFor(state).map(({ result, crashes }) => laterRead(state, result, crashes)),
});

/** A row allows just enough crashes for its list. At most one allows too few, and at most one undoes a commit. */
function rowsFor(state: ChainState): readonly { readonly result: readonly number[]; readonly crashes: number }[] {
  const { servers } = state;
  const random = new RandomSource(hash(0, JSON.stringify(state)));
  const rows = random
    .shuffled(resultsFor(state, random))
    .slice(0, ROWS)
    .map((result) => ({ result, crashes: inTheWay(servers, result).length }));
  const short = random.someOf(
    rows.filter(({ crashes }) => crashes > 0 && crashes < servers.length),
    Number(random.chance(0.85)),
  );
  return rows.map((one) =>
    short.includes(one) || one.crashes === servers.length ? { ...one, crashes: one.crashes - 1 } : one,
  );
}

/** Lists that follow the head's history for a while, and then go on with other updates. */
function resultsFor({ servers, updates }: ChainState, random: RandomSource): readonly (readonly number[])[] {
  const { history } = present(servers[0], 'head');
  const committed = servers.at(-1)?.history.length ?? 0;
  const results: (readonly number[])[] = [];
  for (let length = Math.max(0, committed - 1); length <= history.length; length += 1) {
    const kept = history.slice(0, length);
    const others = updates.filter((one) => !kept.includes(one) && one !== history[length]);
    const displaced = history.slice(length, length + 1);
    for (const other of random.someOf(others, length < committed ? 1 : 2))
      results.push([...kept, other, ...(random.chance(0.6) ? displaced : [])]);
  }
  return results;
}

function inTheWay(servers: readonly ServerRow[], result: readonly number[]): readonly ServerRow[] {
  return servers.filter(({ history }) => firstDifference(history, result) >= 0);
}

function firstDifference(history: readonly number[], result: readonly number[]): number {
  return history.findIndex((update, place) => update !== (result[place] ?? update));
}

function laterRead({ servers }: ChainState, result: readonly number[], crashes: number): Possibility<ChainState> {
  const holders = inTheWay(servers, result).map(({ id }) => id);
  const { history } = present(servers[0], 'head');
  const place = firstDifference(history, result);
  const ending =
    holders.length === servers.length
      ? 'The tail is among them, so that is final.'
      : `A server never reorders its list, and the tail’s is a prefix of all others. So it takes ${crashesText(holders.length)} to put ${result[place]} there.`;
  const [head, ...rest] = servers.slice(holders.length);
  const resent = result.slice(head?.history.length);
  const loss =
    holders.length === 0
      ? `Update ${resent[0]} was lost in the crash, so it counts as new.`
      : `Update ${history[place]} is not committed: it is lost if ${listOf(holders)} ${holders.length > 1 ? 'crash' : 'crashes'}.`;
  return {
    words: `[${result}], ${crashesText(crashes)}`,
    whyNot:
      holders.length > crashes
        ? `Update ${history[place]} is at position ${place + 1} on ${listOf(holders)}. ${ending}`
        : undefined,
    why: head && `${loss} The head ${head.id} has [${head.history}], and appends the resent ${resent.join(', then ')}.`,
    isReached: (later) =>
      later.servers.length >= servers.length - crashes && String(later.reads.at(-1)?.result) === String(result),
    plan(take) {
      for (const id of holders) take(`crash ${id}`);
      for (const update of resent) take(`retry ${update}`);
      for (const { id } of rest) take(`pass ${id}`);
      take('read');
    },
  };
}

function crashesText(crashes: number): string {
  return crashes === 1 ? '1 crash' : `${crashes} crashes`;
}
