/** What a move must not break. Both claims hold under any crashes, losses and delays. */
import type { Claim, EventId, ProcessId, Step } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt, stateOf } from '../../toolkit.ts';
import { stepOf, steps } from '../algorithm/messages.ts';
import { FIRST_KEYS, FIRST_VALUE, SIZE } from '../algorithm/placement.ts';
import { entriesOf, server, serves } from '../algorithm/server.ts';

export const oneOwner: Claim<null, Step<typeof steps, 'take'>> = {
  id: 'one-owner',
  claim: 'No two servers serve the same key at the same time.',
  source: 'Redis Cluster specification, live reconfiguration',
  on: ['take'],
  start: null,
  observe(_, world, { id, process }) {
    const taker = stateOf(server, world.snapshotOf(process));
    const hashes = new Set(taker?.hashes);
    const other = world.processes
      .flatMap((one) => (one === process ? [] : (stateOf(server, world.snapshotOf(one)) ?? [])))
      .find((one) => one.hashes.some((hash) => hashes.has(hash)));
    if (taker === undefined || other === undefined) return [null, undefined];
    const shared = entriesOf(taker).find(({ key }) => serves(taker, key) && serves(other, key));
    return [null, broken([id], `${other.id} and ${process} both serve ${shared?.key ?? 'the same hashes'}.`)];
  },
};

type Written = { readonly value: string | null; readonly events: readonly EventId[] };

interface History {
  /** By key, the last value that any server stored. */
  readonly written: PersistentMap<Written>;
  readonly wiped: readonly ProcessId[];
}

export const nothingLost: Claim<History> = {
  id: 'nothing-lost',
  claim: 'Nothing is lost in a move: the server that serves a key has the last value that was written.',
  source: 'Redis Cluster specification, live reconfiguration',
  on: ['write', 'read', 'delete', 'restart'],
  start: {
    wiped: [],
    written: FIRST_KEYS.reduce(
      (all, key) => all.set(key, { value: FIRST_VALUE, events: [] }),
      PersistentMap.empty<Written>(),
    ),
  },
  observe(history, world, event) {
    const { written, wiped } = history;
    const { id, process = '' } = event;
    if (event.kind === 'restart' && event.wiped) return [{ written, wiped: [...wiped, process] }, undefined];
    const step = stepOf(event);
    if (step?.name === 'write')
      return [{ wiped, written: written.set(step.detail.key, { value: step.detail.value, events: [id] }) }, undefined];
    if (step?.name !== 'read' && step?.name !== 'delete') return [history, undefined];
    const { name, detail } = step;
    const holder = name === 'read' ? process : detail.to;
    const { entries, change } = stateOf(server, world.snapshotOf(holder)) ?? {};
    // A server saves the change before it confirms any keys.
    const isWiped = name === 'delete' && change?.epoch === 0 && wiped.includes(holder);
    for (const key of name === 'read' ? [detail.key] : detail.keys) {
      const [last, held] = [written.get(key), entries?.get(key)?.value];
      if (last === undefined || last.value === held) continue;
      const message = isWiped
        ? `${process} deletes the keys that it has handed over, but ${holder} has lost them with its disk.`
        : `The last write was ${key}=${last.value}, but ${holder} serves ${held ?? 'nothing'}.`;
      return [history, broken([...last.events, id], message)];
    }
    return [history, undefined];
  },
};

export const situations = [
  situationAt(steps, 'change', {
    id: 'most-keys-move',
    title: 'One change gives more than half of all hashes a new owner',
    when: ({ hashes }) => 2 * hashes > SIZE,
  }),
  situationAt(steps, 'refuse', { id: 'wrong-server', title: 'A client asks a server that does not serve the key' }),
];
