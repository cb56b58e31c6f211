/** A server of the chain as a statechart: its states are its places, which the control plane gives it. */

import { chart, type ProcessId, type Snapshot, stateOf, type World } from '../../toolkit.ts';
import { adopt, announce, handleAlive, handleFetch, handleState, isNewer, sendHeartbeat } from './membership.ts';
import type { ChainEvent, Of } from './messages.ts';
import { handleQuery, handleVersion, serveRead } from './reads.ts';
import { createServer, type Next, placeOf, type ServerState } from './state.ts';
import { handleAck, handleAttach, handleAttached, handleUpdate, orderWrite, redirect } from './updates.ts';

const GUARDS = {
  isNewer,
  isHead: (state: ServerState) => placeOf(state) === 'head',
  isMiddle: (state: ServerState) => placeOf(state) === 'middle',
  isTail: (state: ServerState) => placeOf(state) === 'tail',
  isAlone: (state: ServerState) => placeOf(state) === 'alone',
  isRead: (_: ServerState, { payload }: Of<'Request'>) => payload.op === 'read',
};

const ACTIONS = {
  announce,
  sendHeartbeat,
  adopt,
  handleAlive,
  orderWrite,
  redirect: (state: ServerState, event: Of<'Request'>): Next => [state, redirect(state, event)],
  serveRead,
  handleUpdate,
  handleAck,
  handleAttach,
  handleAttached,
  handleFetch,
  handleState,
  handleQuery,
  handleVersion,
};

function serverMachine(readsAnywhere: boolean) {
  const told = { guard: 'isNewer', target: '.placing', actions: 'adopt' } as const;
  const heartbeat = { actions: 'sendHeartbeat', reenter: true } as const;
  const writesElsewhere = [{ guard: 'isRead', actions: 'serveRead' }, { actions: 'redirect' }] as const;
  const writesHere = [{ guard: 'isRead', actions: 'serveRead' }, { actions: 'orderWrite' }] as const;
  return chart<ServerState, ChainEvent>((input) => createServer(input, readsAnywhere))({
    id: readsAnywhere ? 'craq' : 'chain',
    delays: { heartbeat: (state) => state.self.options.heartbeat },
    guards: GUARDS,
    actions: ACTIONS,
    entry: 'announce',
    initial: 'placing',
    on: {
      Configure: told,
      Refused: told,
      Alive: { actions: 'handleAlive' },
      Update: { actions: 'handleUpdate' },
      Fetch: { actions: 'handleFetch' },
      Query: { actions: 'handleQuery' },
    },
    states: {
      // Where the latest configuration that it knows has put it; at first, outside.
      placing: {
        always: [
          { guard: 'isHead', target: 'head' },
          { guard: 'isMiddle', target: 'middle' },
          { guard: 'isTail', target: 'tail' },
          { guard: 'isAlone', target: 'alone' },
          { target: 'outside' },
        ],
      },
      outside: {
        after: { heartbeat: { target: 'outside', ...heartbeat } },
        on: { State: { actions: 'handleState' }, Request: { actions: 'redirect' } },
      },
      head: {
        after: { heartbeat: { target: 'head', ...heartbeat } },
        on: {
          Request: writesHere,
          Ack: { actions: 'handleAck' },
          Attach: { actions: 'handleAttach' },
          Version: { actions: 'handleVersion' },
        },
      },
      middle: {
        after: { heartbeat: { target: 'middle', ...heartbeat } },
        on: {
          Request: writesElsewhere,
          Ack: { actions: 'handleAck' },
          Attach: { actions: 'handleAttach' },
          Attached: { actions: 'handleAttached' },
          Version: { actions: 'handleVersion' },
        },
      },
      tail: {
        after: { heartbeat: { target: 'tail', ...heartbeat } },
        on: { Request: writesElsewhere, Attached: { actions: 'handleAttached' } },
      },
      alone: { after: { heartbeat: { target: 'alone', ...heartbeat } }, on: { Request: writesHere } },
    },
  });
}

/** Reads at the tail. */
export const chainServer = serverMachine(false);
/** Reads everywhere. */
export const craqServer = serverMachine(true);

/** undefined: a process of the control plane, or a client. */
export function serverOf(snapshot: Snapshot): ServerState | undefined {
  return stateOf(chainServer, snapshot) ?? stateOf(craqServer, snapshot);
}

export function serverIn({ processes }: World, process: ProcessId | undefined): ServerState | undefined {
  return processes.flatMap(({ id, snapshot }) => (id === process && serverOf(snapshot)) || [])[0];
}
