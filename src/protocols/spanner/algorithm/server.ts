/** A server follows or leads. A leader's states are the phases of the transfer that holds its lock. */

import { isInCharge, onRaftEvents, type RaftMessage, type RaftTimer } from '../../raft/algorithm/embedded.ts';
import { chart, type ProcessId, type WithReading, type World } from '../../toolkit.ts';
import {
  abort,
  answerWithoutLock,
  commit,
  coordinate,
  finish,
  isWaitOver,
  logOutcome,
  mayWrite,
  noteVote,
  prepare,
  remainingWait,
  vote,
  voteAgain,
} from './commit.ts';
import { outcomeOf } from './ledger.ts';
import { enqueue, expire, grant, lockOf, rivalOf, sendBalance, wound } from './locks.ts';
import { type Of, type SpannerEvent, step } from './messages.ts';
import { acceptRead, answerReads, canAnswer } from './reads.ts';
import { createServer, extendLease, holds, mayLead, passToRaft, type Server, takeOver } from './replica.ts';

const ON_DECISION = { guard: 'isHolder', target: 'replicating', actions: 'logOutcome' } as const;

export const server = chart<Server, SpannerEvent | RaftMessage | RaftTimer>(createServer)({
  id: 'server',
  delays: {
    lockTimeout: (state) => state.options.lockTimeout,
    requestTimeout: (state) => state.options.requestTimeout,
    commitWait: remainingWait,
  },
  guards: {
    mayLead,
    isInCharge: (state) => isInCharge(state.member),
    isReplaced: (state) => !isInCharge(state.member),
    canRead: (state) => state.reads.some((audit) => canAnswer(state, audit)),
    hasWaiter: (state) => state.waiting.length > 0,
    hasRival: (state) => rivalOf(state) !== undefined,
    isHolder: (state, { payload }: Of<'Lock' | 'Commit' | 'Vote' | 'Decision'>) => holds(state, payload.transfer),
    lacksLock: (state, { payload }: Of<'Commit'>) => !holds(state, payload.transfer),
    mayWrite,
    mayCoordinate: (state, event: Of<'Commit'>) =>
      mayWrite(state, event) && event.payload.transfer.payer === state.account,
    isPrepared: ({ lock, ledger }) => lock !== null && ledger.prepared !== null,
    hasYes: ({ lock }) => typeof lock?.vote === 'number',
    hasNo: ({ lock }) => lock?.vote === null,
    isWaitOver,
    hasOutcome: ({ lock, ledger }) => lock !== null && outcomeOf(ledger, lock.transfer) !== undefined,
  },
  actions: {
    open: (state) => [{ ...state, opening: [] }, state.opening],
    passToRaft,
    takeOver,
    extendLease,
    acceptRead,
    answerReads,
    enqueue,
    grant,
    sendBalance,
    wound,
    expire,
    unlock: (state) => [{ ...state, lock: null }, []],
    prepare,
    vote,
    voteAgain,
    coordinate,
    noteVote,
    commit,
    abort: (state, now: WithReading) => abort(state, lockOf(state).transfer, 'lock lost', now),
    timeOut: (state, now: WithReading) => abort(state, lockOf(state).transfer, 'timeout', now),
    endWait: (state) => [state, [step('waited', { transfer: lockOf(state).transfer })]],
    answerWithoutLock,
    logOutcome,
    finish,
  },
  entry: 'open',
  on: {
    ...onRaftEvents({ actions: ['passToRaft', 'extendLease'] }),
    Lock: { guard: 'mayLead', actions: 'enqueue' },
    Read: { guard: 'mayLead', actions: 'acceptRead' },
  },
  initial: 'following',
  states: {
    following: { always: { guard: 'isInCharge', target: 'leading', actions: 'takeOver' } },
    leading: {
      always: [
        { guard: 'isReplaced', target: 'following' },
        { guard: 'canRead', actions: 'answerReads' },
      ],
      on: {
        Commit: { guard: 'lacksLock', actions: 'answerWithoutLock' },
        Vote: [{ guard: 'isHolder', actions: 'noteVote' }, { actions: 'answerWithoutLock' }],
      },
      initial: 'recovering',
      states: {
        recovering: {
          always: [
            { guard: 'isPrepared', target: 'preparing' },
            { guard: 'hasOutcome', target: 'commit wait' },
            { target: 'free' },
          ],
        },
        free: { always: { guard: 'hasWaiter', target: 'locked', actions: ['grant', 'sendBalance'] } },
        locked: {
          always: { guard: 'hasRival', target: 'free', actions: 'wound' },
          after: { lockTimeout: { target: 'free', actions: 'expire' } },
          on: {
            // A repeated request is the client's keepalive.
            Lock: { guard: 'isHolder', target: 'locked', reenter: true, actions: 'sendBalance' },
            Commit: [
              { guard: 'mayCoordinate', target: 'collecting', actions: 'coordinate' },
              { guard: 'mayWrite', target: 'preparing', actions: 'prepare' },
              { guard: 'isHolder', target: 'free', actions: ['unlock', 'answerWithoutLock'] },
            ],
            Decision: ON_DECISION,
          },
        },
        preparing: {
          always: [
            { guard: 'hasOutcome', target: 'replicating' },
            { guard: 'isPrepared', target: 'prepared', actions: 'vote' },
          ],
          on: { Decision: ON_DECISION },
        },
        prepared: {
          after: { requestTimeout: { target: 'prepared', reenter: true, actions: 'voteAgain' } },
          on: { Decision: ON_DECISION },
        },
        collecting: {
          always: [
            { guard: 'hasYes', target: 'commit wait', actions: 'commit' },
            { guard: 'hasNo', target: 'replicating', actions: 'abort' },
          ],
          after: { lockTimeout: { target: 'replicating', actions: 'timeOut' } },
        },
        'commit wait': {
          after: {
            commitWait: [
              { guard: 'isWaitOver', target: 'replicating', actions: 'endWait' },
              { target: 'commit wait', reenter: true },
            ],
          },
        },
        replicating: { always: { guard: 'hasOutcome', target: 'free', actions: 'finish' } },
      },
    },
  },
});

/** A living leader's state within `leading`, or undefined for any other process. */
export function phaseIn({ processes }: World, process: ProcessId): string | undefined {
  const found = processes.find(({ id, status }) => id === process && status !== 'crashed');
  const value = found?.snapshot.value;
  return typeof value === 'object' ? String(value.leading) : undefined;
}
