/** A server is the primary, a backup, or fenced: it knows of a new epoch, but not yet of its primary. */
import { chart, type Reaction } from '../../toolkit.ts';
import { acceptsLog, copy, rejectsLog } from './backup.ts';
import { adoptMembers, noteAlive, reviewMembers } from './members.ts';
import { type Message, type Of, send } from './messages.ts';
import * as primary from './primary.ts';
import { answerSync, readAfterSync, readAtBackup, readAtPrimary } from './reads.ts';
import { createServer, inEpoch, type Server } from './state.ts';

type WithEpoch = { readonly payload: { readonly epoch: number } };

/** The epoch is on stable storage before this answer: from now on no older primary can add to the log. */
function report(state: Server): Reaction<Server> {
  const { monitor, epoch, logEpoch, log, options } = state;
  return [state, [send(monitor, 'Position', { epoch, logEpoch, length: log.length, promotable: options.promotable })]];
}

function redirect(state: Server, { from, payload: { request } }: Of<'Write' | 'Read'>): Reaction<Server> {
  return [state, state.primary === null ? [] : [send(from, 'Redirect', { request, primary: state.primary })]];
}

const follow = { target: 'backup', actions: ['follow', 'copy'] } as const;
const takeOver = { guard: 'isCurrent', target: 'primary', actions: ['takeOver', 'heartbeat', 'commit'] } as const;

export const server = chart<Server, Message | primary.Lagging>(createServer)({
  id: 'server',
  delays: { heartbeat: (state) => state.options.heartbeat },
  guards: {
    isPrimary: (state) => state.primary === state.id,
    isFenced: (state) => state.primary === null,
    isNewer: (state, { payload }: WithEpoch) => payload.epoch > state.epoch,
    isCurrent: (state, { payload }: WithEpoch) => payload.epoch === state.epoch,
    rejectsLog,
    findsPrimary: (state, { payload }: WithEpoch) => payload.epoch === state.epoch && acceptsLog(state, payload),
    backupsRead: (state) => state.options.reads !== 'primary',
    isRetry: primary.isRetry,
    refusesWrites: (state) => !primary.takesWrites(state),
  },
  actions: {
    fence: (state, { payload }: WithEpoch) => [inEpoch(state, payload.epoch, null), []],
    follow: (state, { from, payload }: Of<'Append'>) => [inEpoch(state, payload.epoch, from), []],
    reject: (state, { from }: Of<'Append'>) => [state, [send(from, 'Rejected', { epoch: state.epoch })]],
    report,
    redirect,
    copy,
    takeOver: primary.takeOver,
    heartbeat: primary.heartbeat,
    append: primary.append,
    answerRetry: primary.answerRetry,
    refuse: primary.refuse,
    commit: primary.commit,
    noteAck: primary.noteAck,
    noteMismatch: primary.noteMismatch,
    loseContact: primary.loseContact,
    noteAlive,
    reviewMembers,
    adoptMembers,
    readAtPrimary,
    readAtBackup,
    answerSync,
    readAfterSync,
  },
  initial: 'starting',
  on: {
    Fence: [
      { guard: 'isNewer', target: '.fenced', actions: ['fence', 'report'] },
      { guard: 'isCurrent', actions: 'report' },
    ],
    Append: [
      { guard: 'rejectsLog', actions: 'reject' },
      { ...follow, guard: 'isNewer', target: '.backup' },
      { actions: 'copy' },
    ],
    Write: { actions: 'redirect' },
    Read: [{ guard: 'backupsRead', actions: 'readAtBackup' }, { actions: 'redirect' }],
    SyncReply: { actions: 'readAfterSync' },
  },
  states: {
    // After a crash it goes on in the role that it has stored.
    starting: {
      always: [
        { guard: 'isPrimary', target: 'primary' },
        { guard: 'isFenced', target: 'fenced' },
        { target: 'backup' },
      ],
    },
    backup: { on: { Promote: takeOver } },
    fenced: { on: { Append: { ...follow, guard: 'findsPrimary' }, Promote: takeOver } },
    primary: {
      after: { heartbeat: { target: 'primary', reenter: true, actions: ['reviewMembers', 'heartbeat', 'commit'] } },
      on: {
        Write: [
          { guard: 'isRetry', actions: 'answerRetry' },
          { guard: 'refusesWrites', actions: 'refuse' },
          { actions: ['append', 'commit'] },
        ],
        Read: { actions: 'readAtPrimary' },
        Sync: { actions: 'answerSync' },
        Ack: { guard: 'isCurrent', actions: ['noteAck', 'noteAlive', 'commit'] },
        Members: { guard: 'isCurrent', actions: ['adoptMembers', 'commit'] },
        Mismatch: { guard: 'isCurrent', actions: 'noteMismatch' },
        Rejected: { guard: 'isNewer', target: 'fenced', actions: 'fence' },
        maxLag: { actions: 'loseContact' },
      },
    },
  },
});
