/** Who is inside, what each of the others waits for, and what the entries have cost. */

import type { Cell, ProcessId, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, stateOf, statesIn, withStatus } from '../../toolkit.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { aheadOf } from '../algorithm/lamport.ts';
import { node } from '../algorithm/node.ts';
import { isSame, keepsQueue, missingReplies, type Node, ownRequest, type Request } from '../algorithm/state.ts';
import { nextOf } from '../algorithm/token-ring.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const nodes = statesIn(node, world);
  const [first] = nodes;
  if (first === undefined) return {};
  const inside = world.processes.filter(isInside).map(({ id }) => id);
  return {
    layout: nodes.length === 3 ? { columns: [first.processes.slice(0, 1), first.processes.slice(1)] } : 'ring',
    pointers: first.options.algorithm === 'token-ring' ? nodes.map((one) => ({ from: one.id, to: nextOf(one) })) : [],
    cards: cardsOf(world, (process) => {
      const state = stateOf(node, process.snapshot);
      if (state === undefined) return {};
      const mayCrash = scenario.faults.some((one) => one.kind === 'crash' && one.process === process.id);
      const clashes = isInside(process) && inside.length > 1;
      return {
        role: isCoordinator(state) && state.timestamp === null ? 'coordinator' : undefined,
        tone: clashes ? 'fault' : undefined,
        rows: rowsOf(state, mayCrash && keepsQueue(state)),
        idle: inside.length > 1,
        note: process.status === 'crashed' ? undefined : noteOf(state, inside, nodes, world),
      };
    }),
  };
}

export function isInside({ status, snapshot }: ProcessState): boolean {
  return status !== 'crashed' && snapshot.value === 'inside';
}

function isCoordinator(state: Node): boolean {
  return state.options.algorithm === 'central' && state.id === coordinatorOf(state);
}

function rowsOf(state: Node, stable: boolean): readonly Row[] {
  const { options, timestamp, replies, queue, processes } = state;
  if (options.algorithm === 'token-ring') return [{ label: 'holds', cells: held('token', state.hasToken) }];
  if (isCoordinator(state)) return [{ label: 'queue', cells: queue.map((one, place) => cellOf(one, place)), stable }];
  if (options.algorithm === 'central') return [{ label: 'holds', cells: held('grant', replies.length > 0) }];
  const isLamport = options.algorithm === 'lamport';
  if (!isLamport && timestamp === null) return [{ label: 'request', value: 'none' }];
  return [
    { label: 'timestamp', value: timestamp === null ? null : `t=${timestamp}` },
    {
      label: 'replies',
      ...(timestamp === null ? { value: null } : { count: replies.length, of: processes.length - 1 }),
    },
    isLamport
      ? { label: 'queue', cells: queue.map((one, place) => cellOf(one, place)), stable }
      : { label: 'deferred', cells: queue.map((one) => cellOf(one)) },
  ];
}

function held(text: string, isHeld: boolean): readonly Cell[] {
  return isHeld ? [{ text, color: 'leading', style: 'solid' }] : [];
}

/** The first of a queue is solid. */
function cellOf({ process }: Request, place?: number): Cell {
  return { text: process, style: place === 0 ? 'solid' : 'dashed' };
}

function noteOf(state: Node, inside: readonly ProcessId[], nodes: readonly Node[], world: World): string | undefined {
  if (inside.includes(state.id)) return inside.length > 1 ? 'not alone in critical section' : 'in critical section';
  if (state.timestamp === null) return undefined;
  if (state.options.algorithm === 'token-ring') return 'waits for the token';
  if (state.options.algorithm === 'central') return 'waits for a grant';
  const missing = missingReplies(state);
  const rival = rivalOf(state, nodes);
  const [down] = withStatus(world, 'crashed', missing);
  if (down !== undefined) return `needs a reply from ${down}`;
  if (rival !== undefined)
    return rival.timestamp === state.timestamp
      ? `equal timestamps: ${rival.process} first`
      : `is behind ${rival.process}`;
  if (missing.length === 0) return 'has all replies';
  return missing.length > 1 ? `needs ${missing.length} replies` : `waits for ${missing[0]}`;
}

/** A request that goes first: by the process's own queue, or because its sender has deferred the reply. */
function rivalOf(state: Node, nodes: readonly Node[]): Request | undefined {
  if (state.options.algorithm === 'lamport') return aheadOf(state);
  const deferring = nodes.find(({ queue }) => queue.some((one) => isSame(one, ownRequest(state))));
  return deferring && ownRequest(deferring);
}
