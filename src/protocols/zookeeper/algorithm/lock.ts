/** The lock without herd effect. The line numbers are those of the recipe in Hunt et al. 2010, §2.4. */
import { andThen, assert, present, respond } from '../../toolkit.ts';
import { type Of, step } from './messages.ts';
import { PAPER } from './options.ts';
import { type Client, isLock, type Next, request, rule } from './session.ts';
import type { LockNode } from './tree.ts';

export const seeksGuid = rule('seeks-guid', {
  says: 'If its create got no reply, it first looks for a node with its unique id (GUID).',
  source: 'ZooKeeper Recipes and Solutions, Locks',
  is: 'true',
});

/** Line 1. If an earlier create got no reply, a sync makes sure that the next list shows what became of it. */
export function createNode(state: Client): Next {
  if (state.guid !== null && seeksGuid(state)) return request(state, { type: 'sync' });
  const guid = state.xid + 1;
  return request({ ...state, guid }, { type: 'create', guid });
}

/** The reply to a create names the node. If that was lost, the list shows it by its GUID (Recipes, Locks). */
export function learnNode(state: Client, reply: Of<'Reply'>): Next {
  const { answer } = reply.payload;
  if (answer.type === 'created') return [{ ...state, node: answer.node }, []];
  const own = nodesIn(reply)[placeIn(state, reply)];
  if (own === undefined || state.node !== null) return [state, []];
  return [{ ...state, node: own.name }, [step('recover', { node: own.name })]];
}

/** Line 2. */
export function listNodes(state: Client): Next {
  return request(state, { type: 'getChildren' });
}

export const hasLock = rule('has-lock', {
  says: 'It has the lock if its node is the lowest.',
  source: `${PAPER}, §2.4`,
  facts: ['mine', 'lowest'],
  is: 'mine = lowest',
});

export const looksAgain = rule('looks-again', {
  says: 'The client lists the nodes again, because the deleted node may have been a waiter’s.',
  source: `${PAPER}, §2.4`,
  is: 'true',
});

/** Line 3. Undefined if its node is not listed. */
export function isLowest(state: Client, reply: Of<'Reply'>): boolean | undefined {
  const nodes = nodesIn(reply);
  const own = nodes[placeIn(state, reply)];
  return own && hasLock(state, { mine: own.name, lowest: nodes[0]?.name ?? null });
}

function placeIn({ session, guid }: Client, reply: Of<'Reply'>): number {
  return nodesIn(reply).findIndex((node) => node.session === session && node.guid === guid);
}

/** Lines 4 and 5. */
export function watchNode(state: Client, reply: Of<'Reply'>): Next {
  const place = state.options.watch === 'previous' ? placeIn(state, reply) - 1 : 0;
  const { name: node, client: owner } = present(nodesIn(reply)[place], 'node to watch');
  const orphan = nodesIn(reply).find((one) => one.session === state.session && one.guid !== state.guid)?.name ?? null;
  const watching: Next = [{ ...state, watched: node }, [step('watch', { node, owner, own: state.node, orphan })]];
  return andThen(watching, (next) => request(next, { type: 'exists', node }));
}

export function acquire(state: Client): Next {
  const { node, session, operation } = state;
  assert(node !== null, 'a holder has no node');
  const isAgain = !isLock(operation);
  const effects = [step('acquire', { node, session, isAgain }), ...(isAgain ? [] : [respond(node)])];
  return [{ ...state, operation: isAgain ? operation : null, pending: null, watched: null, owed: null }, effects];
}

/** Unlock, line 1. */
export function release(state: Client): Next {
  const { node, pending } = state;
  assert(node !== null, 'a holder has no node');
  const steps = pending === null ? [step('release', { node })] : [];
  return andThen([state, steps], (next) => request(next, { type: 'delete', node }));
}

function nodesIn({ payload: { answer } }: Of<'Reply'>): readonly LockNode[] {
  return answer.type === 'children' ? answer.nodes : [];
}
