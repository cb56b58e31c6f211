/** The steps of chain replication in an exam. Their weights keep the servers' histories apart. */

import type { ExamAction, HeldRun, ProcessId, TakenStep } from '../../toolkit.ts';
import { isCaughtUp, takesReads } from '../algorithm/reads.ts';
import { chainServer } from '../algorithm/server.ts';
import { isSynced } from '../algorithm/state.ts';
import { current, DOWNWARD, locate, passDown, reconfigure } from './moves.ts';
import {
  configurationIn,
  MASTER,
  MAX_UPDATES,
  READER,
  type ServerRow,
  serversIn,
  spreadOf,
  updatesIn,
} from './state.ts';

type Chain = readonly ServerRow[];

export function actions(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const chain = serversIn(run);
  return [appends, passes, acks, retries, reads, crashes].flatMap((offer) => offer(run, chain, taken));
}

/** Multiplies the weights, by the first word of an action's id. */
export function reweighted(
  all: readonly ExamAction[],
  factors: Readonly<Record<string, number>>,
): readonly ExamAction[] {
  return all.map((one) => ({ ...one, weight: (one.weight ?? 1) * (factors[one.id.replace(/ .*/, '')] ?? 1) }));
}

function appends(run: HeldRun, chain: Chain): readonly ExamAction[] {
  const update = updatesIn(run).length + 1;
  if (update > MAX_UPDATES) return [];
  const client = `C${update}`;
  const upToDate = chain.filter(({ history }) => history.length === chain[0]?.history.length).length;
  // Mostly an update stops short of the one before it, and an early one may reach the tail.
  const preferred = [Math.max(0, upToDate - 2), upToDate - 3, update < 3 ? chain.length - 1 : 0];
  return chain.map(({ id }, place) => ({
    id: `append ${id}`,
    title: `Send update ${update} as far as ${id}`,
    by: client,
    weight: preferred.includes(place) ? 2 : 0.3,
    play() {
      locate(run, client);
      run.ask({ client, op: 'append', key: 'x', value: String(update) });
      run.deliver({ type: 'Request' });
      passDown(run, idsOf(chain.slice(1, place + 1)));
      return `Update ${update} reaches the head${place === 0 ? '' : `. All updates travel as far as ${id}`}.`;
    },
  }));
}

function passes(run: HeldRun, chain: Chain): readonly ExamAction[] {
  return chain.flatMap(({ id }) => {
    const waiting = run.waiting(current(run, DOWNWARD, id));
    const [first] = waiting;
    if (first === undefined) return [];
    const all: ExamAction = {
      id: `pass ${id}`,
      title: `${id} gets all updates from ${first.from}`,
      by: id,
      weight: first.type === 'Attached' ? 3 : 0.3,
      play() {
        passDown(run, [id]);
        return `${id} gets all that its predecessor has for it.`;
      },
    };
    const one: ExamAction = {
      id: `next ${id}`,
      title: `${id} gets one update from ${first.from}`,
      by: id,
      weight: waiting.length > 1 ? 1.5 : 0.3,
      play() {
        run.deliver(current(run, 'Update', id));
        return `${id} gets one update from its predecessor.`;
      },
    };
    return first.type === 'Attached' ? [all] : [all, one];
  });
}

/** During a repair, the lab's servers acknowledge later than the paper's, so no ack travels then. */
function acks(run: HeldRun, chain: Chain): readonly ExamAction[] {
  if (!chain.every(({ id }) => isSynced(run.stateOf(chainServer, id)))) return [];
  return chain.flatMap(({ id, acked }, place) => {
    const rest = chain.slice(place);
    if (rest.every((one) => one.acked <= acked)) return [];
    return {
      id: `ack ${id}`,
      title: `Acks travel as far as ${id}`,
      by: id,
      weight: chain.some((one) => one.acked > 0 && one !== chain.at(-1)) ? 0.5 : 4,
      play() {
        run.deliverAll(current(run, 'Ack', idsOf(rest)));
        return `All acks travel up the chain as far as ${id}.`;
      },
    };
  });
}

function retries(run: HeldRun, [head, ...rest]: Chain, taken: readonly TakenStep[]): readonly ExamAction[] {
  const isOpen = (update: number) =>
    run.trace.operations.some((one) => one.client === `C${update}` && one.return === null);
  const weightOf = (update: number) => {
    if (!head?.history.includes(update)) return update < (head?.history.at(-1) ?? 0) ? 6 : 0.5;
    const isFirstAfterCrash = taken.at(-1)?.action.startsWith('crash');
    return isFirstAfterCrash && !rest.at(-1)?.history.includes(update) ? 0.5 : 0;
  };
  return updatesIn(run)
    .filter(isOpen)
    .map((update) => ({
      id: `retry ${update}`,
      title: `Send update ${update} again`,
      by: `C${update}`,
      weight: weightOf(update),
      play() {
        locate(run, `C${update}`);
        if (run.waiting({ type: 'Request' }).length === 0) run.trigger(`C${update}`, 'requestTimeout');
        run.deliver({ type: 'Request' });
        return `C${update} sends update ${update} again, and it reaches the head.`;
      },
    }));
}

function reads(run: HeldRun, chain: Chain, taken: readonly TakenStep[]): readonly ExamAction[] {
  const readers = chain.map(({ id }) => run.stateOf(chainServer, id)).filter(takesReads);
  if (!readers.every((one) => isCaughtUp(one))) return [];
  const isDue = taken.length > 3 && taken.slice(-4).every(({ action }) => action !== 'read');
  return [
    {
      id: 'read',
      title: 'A client reads x',
      by: READER,
      weight: isDue && spreadOf(chain) > 1 && chain.at(-1)?.history.length ? 2 : 0,
      play() {
        locate(run, READER);
        run.ask({ client: READER, op: 'read', key: 'x' });
        run.deliver({ type: 'Request' });
        run.deliver({ type: 'Reply', to: READER });
        return 'A client reads x.';
      },
    },
  ];
}

/** One server of the first chain always stays. A random crash hits a server that differs from its neighbour. */
function crashes(run: HeldRun, chain: Chain): readonly ExamAction[] {
  const { members } = configurationIn(run);
  return chain.flatMap(({ id, history }, place) => {
    if (!members.some((other) => other.id !== id && other.since === 0)) return [];
    const differs = history.length !== (chain[place + 1] ?? chain[place - 1])?.history.length;
    // One of the two crashes is kept for the head, so that an update can get lost.
    const weight = place === 0 ? 10 : Number(chain.length > 4 || chain[0]?.id !== 'S1') * 1.5;
    return {
      id: `crash ${id}`,
      title: `${id} crashes`,
      by: id,
      weight: differs && chain.length > 3 && updatesIn(run).length > 1 ? weight : 0,
      play() {
        run.move({ kind: 'crash', process: id });
        run.trigger(MASTER, `suspect${id}`);
        reconfigure(run);
        return `${id} crashes.`;
      },
    };
  });
}

function idsOf(servers: Chain): readonly ProcessId[] {
  return servers.map(({ id }) => id);
}
