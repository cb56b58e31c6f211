/** The whole system as an observer sees it, for the picture and the sentences. */
import { type ProcessId, type ProcessState, stateOf, statesIn, type World } from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import { server } from '../algorithm/server.ts';
import type { Client } from '../algorithm/session.ts';
import { EMPTY_TREE, type LockNode, type Tree } from '../algorithm/tree.ts';

export interface SeenClient extends Client, Pick<ProcessState, 'status'> {
  /** The state of its chart. */
  readonly phase: string;
}

export function clientsIn({ processes }: World): readonly SeenClient[] {
  return processes.flatMap(({ snapshot, status }) => {
    const state = stateOf(client, snapshot);
    return state === undefined ? [] : { ...state, status, phase: String(snapshot.value) };
  });
}

export function clientIn(world: World, id: ProcessId): SeenClient | undefined {
  return clientsIn(world).find((one) => one.id === id);
}

export function believesItHolds({ phase, status }: SeenClient): boolean {
  return phase === 'holding' && status !== 'crashed';
}

/** Its owner has given up on it and asked for another. */
export function isOrphan({ session, guid }: LockNode, clients: readonly SeenClient[]): boolean {
  return clients.some((one) => one.status !== 'crashed' && one.session === session && one.guid !== guid);
}

export function newestTree(world: World): Tree {
  return statesIn(server, world).reduce((newest, { tree }) => (tree.zxid > newest.zxid ? tree : newest), EMPTY_TREE);
}
