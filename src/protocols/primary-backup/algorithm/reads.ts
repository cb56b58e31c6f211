/** Reads. A server answers from its own committed log, once that reaches as far as the read asks for. */
import type { Effect, Reaction } from '../../toolkit.ts';
import { valueAt } from './log.ts';
import { type Of, type Read, send, step } from './messages.ts';
import { rule, type Server } from './state.ts';

export const mayAnswer = rule('may-answer', {
  says: 'Its committed log reaches as far as the read must see.',
  source: 'Terry et al. 1994: session guarantees',
  facts: ['commit', 'wanted'],
  is: 'commit >= wanted',
});

/** The primary does not check that it still is one, so a replaced primary answers with old data. */
export function readAtPrimary(state: Server, { payload }: Of<'Read'>): Reaction<Server> {
  // With `ack=primary` the writes that the client has seen may be lost, and waiting would not bring them back.
  return answerOrHold(state, state.options.ack === 'primary' ? { ...payload, after: 0 } : upToDate(state, payload));
}

export function readAtBackup(state: Server, { payload }: Of<'Read'>): Reaction<Server> {
  if (state.options.reads !== 'sync') return answerOrHold(state, payload);
  return [state, state.primary === null ? [] : [send(state.primary, 'Sync', payload)]];
}

/** As in ZooKeeper, the primary answers a sync without asking a quorum. */
export function answerSync(state: Server, { from, payload }: Of<'Sync'>): Reaction<Server> {
  return [state, [send(from, 'SyncReply', upToDate(state, payload))]];
}

export function readAfterSync(state: Server, { payload }: Of<'SyncReply'>): Reaction<Server> {
  return answerOrHold(state, payload);
}

/** Adds the answers to the held reads that `commit` has reached. */
export function releaseReads(state: Server, effects: readonly Effect[]): Reaction<Server> {
  const ready = state.held.filter(({ after }) => mayAnswer(state, { wanted: after }));
  if (ready.length === 0) return [state, effects];
  const held = state.held.filter((read) => !ready.includes(read));
  return [{ ...state, held }, [...effects, ...ready.map((read) => answer(state, read))]];
}

function upToDate({ commit, inherited }: Server, read: Read): Read {
  return { ...read, after: Math.max(read.after, commit, inherited) };
}

function answerOrHold(state: Server, read: Read): Reaction<Server> {
  if (mayAnswer(state, { wanted: read.after })) return [state, [answer(state, read)]];
  if (state.held.some(({ client, request }) => client === read.client && request >= read.request)) return [state, []];
  return [
    { ...state, held: [...state.held.filter(({ client }) => client !== read.client), read] },
    [step('hold', read)],
  ];
}

function answer({ log, commit }: Server, { client, request, key }: Read): Effect {
  return send(client, 'Reply', { request, op: 'read', key, value: valueAt(log, commit, key), index: commit });
}
