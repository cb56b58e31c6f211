/** A replica's statechart. The view decides who is the primary; safety does not depend on the timer. */
import { chart } from '../../toolkit.ts';
import { catchUp, countCheckpoint, isExecuted, replyTo, sendState } from './execution.ts';
import { type Of, type ReplicaEvent, send } from './messages.ts';
import { handleCommit, handlePrePrepare, handlePrepare, isNew, order, withPending } from './phases.ts';
import { primaryOf } from './quorums.ts';
import { create, isPrimary, type Next, type Replica, toOthers } from './state.ts';
import { askForView, countViewChange, handleNewView, updateTimer } from './view-change.ts';

/** A client that got no answer asks every replica. A backup passes the request on, and waits for it. */
function forward(state: Replica, { from, payload }: Of<'Request'>): Next {
  const primary = primaryOf(state.self.processes, state.view);
  return [withPending(state, payload), from === payload.client ? [send(primary, 'Request', payload)] : []];
}

/** The paper leaves retransmission open. Here a client's retry repeats a ViewChange, which may have been lost. */
function repeatViewChange(state: Replica, { from, payload }: Of<'Request'>): Next {
  const own = state.viewChanges.find(({ replica }) => replica === state.self.id);
  const repeats = own && from === payload.client ? toOthers(state, (to) => send(to, 'ViewChange', own)) : [];
  return [withPending(state, payload), repeats];
}

const timed = <Name extends string>(action: Name) => ({ actions: [action, 'updateTimer'] as const });
const replyAgain = { guard: 'isExecuted', actions: 'replyAgain' } as const;
const toChanging = { guard: 'isChanging', target: 'changing' } as const;
const toPrimary = { guard: 'isPrimary', target: 'primary' } as const;
const toBackup = { guard: 'isBackup', target: 'backup' } as const;

export const replica = chart<Replica, ReplicaEvent>(create)({
  id: 'replica',
  guards: {
    isChanging: (state) => state.isChanging,
    isPrimary: (state) => !state.isChanging && isPrimary(state),
    isBackup: (state) => !state.isChanging && !isPrimary(state),
    isExecuted: (state, { payload }: Of<'Request'>) => isExecuted(state, payload),
    isNew: (state, { payload }: Of<'Request'>) => isNew(state, payload),
  },
  actions: {
    order: (state, { payload }: Of<'Request'>) => order(state, payload),
    replyAgain: (state, { payload }: Of<'Request'>) => [state, replyTo(state, payload)],
    askForNextView: (state) => askForView(state, state.view + 1, 'timeout'),
    countViewChange: (state, { payload }: Of<'ViewChange'>) => countViewChange(state, payload),
    countCheckpoint: (state, { from, payload }: Of<'Checkpoint'>) => countCheckpoint(state, from, payload.seq),
    forward,
    repeatViewChange,
    handlePrePrepare,
    handlePrepare,
    handleCommit,
    handleNewView,
    sendState,
    catchUp,
    updateTimer,
  },
  initial: 'backup',
  on: {
    PrePrepare: timed('handlePrePrepare'),
    Prepare: timed('handlePrepare'),
    Commit: timed('handleCommit'),
    ViewChange: timed('countViewChange'),
    NewView: timed('handleNewView'),
    Checkpoint: { actions: 'countCheckpoint' },
    Fetch: { actions: 'sendState' },
    State: timed('catchUp'),
    viewTimeout: timed('askForNextView'),
  },
  states: {
    backup: {
      always: [toChanging, toPrimary],
      on: { Request: [replyAgain, timed('forward')] },
    },
    primary: {
      always: [toChanging, toBackup],
      on: { Request: [replyAgain, { guard: 'isNew', ...timed('order') }] },
    },
    changing: {
      always: [toPrimary, toBackup],
      on: { Request: [replyAgain, timed('repeatViewChange')] },
    },
  },
});
