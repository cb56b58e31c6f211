/**
 * Leadership transfer (Ongaro's dissertation, §3.10): the leader takes no more requests, brings its successor up to
 * date, and tells it to start an election at once.
 */
import { cancelTimer, chartExtension, type Effect, type ProcessId, startTimer } from '../../../toolkit.ts';
import { handleRequestVote, standForElection } from '../election.ts';
import { lastIndex, termAt } from '../log.ts';
import { type Command, type Of, type RaftEvent, send, step } from '../messages.ts';
import { configurationOf, isVoter, mayStand } from '../quorum.ts';
import { longestTimeout, type Next, type RaftContext } from '../state.ts';

function beginTransfer(context: RaftContext, { payload }: Of<'Request'>): Next {
  const [to = ''] = payload.servers ?? [];
  const leads = to === context.self.id;
  if (leads || !isVoter(configurationOf(context), to)) return [context, [answer(payload, leads)]];
  return [
    { ...context, transfer: { to, isSent: false, held: [payload] } },
    [step('transfer', { to }), startTimer('transferTimeout', longestTimeout(context))],
  ];
}

/** Requests wait until it is known who leads: of each client the latest. */
function holdRequest(context: RaftContext, { payload }: Of<'Request'>): Next {
  const { transfer } = context;
  if (transfer === null) return [context, []];
  const others = transfer.held.filter(({ client, request }) => client !== payload.client || request > payload.request);
  return [{ ...context, transfer: { ...transfer, held: [...others, payload] } }, []];
}

/** The leader also waits for its own entries to be committed, so that it can still answer their clients. */
function isSuccessorReady({ transfer, log, matchIndex, commitIndex, term, self }: RaftContext): boolean {
  if (transfer === null || transfer.isSent) return false;
  const last = lastIndex(log);
  return matchIndex[self.processes.indexOf(transfer.to)] === last && (commitIndex === last || termAt(log, last) < term);
}

/** The message may arrive at any later time, and voters then break their promise: this term has no lease any more. */
function sendTimeoutNow(context: RaftContext): Next {
  const { transfer, term } = context;
  if (transfer === null) return [context, []];
  return [
    { ...context, transfer: { ...transfer, isSent: true }, gaveUpLease: true },
    [send(transfer.to, 'TimeoutNow', { term })],
  ];
}

/** The client that asked for the transfer is sent on too: the new leader answers it. */
function handOver(context: RaftContext): Next {
  const sent = (context.transfer?.held ?? []).map((command) => sendOn(command, context.leader));
  return [{ ...context, transfer: null }, [cancelTimer('transferTimeout'), ...sent]];
}

function abortTransfer(context: RaftContext): Next {
  const { transfer, self } = context;
  if (transfer === null) return [context, []];
  const sent = transfer.held.map((command) =>
    command.op === 'transfer' && command.servers?.[0] === transfer.to
      ? answer(command, false)
      : sendOn(command, self.id),
  );
  return [{ ...context, transfer: null }, [step('abort-transfer', { to: transfer.to }), ...sent]];
}

function answer({ client, request }: Command, result: boolean): Effect {
  return send(client, 'Reply', { request, done: true, result });
}

function sendOn({ client, request }: Command, leader: ProcessId | null): Effect {
  return send(client, 'Reply', { request, done: false, leader });
}

const takeOver = { guard: 'isFromOwnLeader', target: 'candidate', actions: 'takeOver' } as const;
const vote = { guard: 'isSuccessor', target: 'follower', reenter: true, actions: 'handleRequestVote' } as const;

export const transfer = chartExtension<RaftContext, RaftEvent>('transfer')({
  guards: {
    isTransferring: (state) => state.transfer !== null,
    asksForTransfer: (_, { payload }: Of<'Request'>) => payload.op === 'transfer',
    isSuccessorReady,
    isFromOwnLeader: (state, { payload }: Of<'TimeoutNow'>) => payload.term === state.term && mayStand(state),
    // It is heard even by servers that would ignore another candidate (§4.2.3).
    isSuccessor: (state, { payload }: Of<'RequestVote'>) => payload.transfer === true && payload.term > state.term,
    knowsNewLeader: (state) => state.transfer !== null && state.leader !== null,
  },
  actions: {
    beginTransfer,
    holdRequest,
    sendTimeoutNow,
    handOver,
    abortTransfer,
    handleRequestVote,
    takeOver: (state) => standForElection(state, { transfer: true }),
  },
  states: {
    follower: {
      always: { guard: 'knowsNewLeader', actions: 'handOver' },
      on: { TimeoutNow: takeOver, RequestVote: vote, Request: { guard: 'isTransferring', actions: 'holdRequest' } },
    },
    'pre-candidate': { on: { TimeoutNow: takeOver } },
    leader: {
      always: { guard: 'isSuccessorReady', actions: 'sendTimeoutNow' },
      on: {
        Request: [
          { guard: 'isTransferring', actions: 'holdRequest' },
          { guard: 'asksForTransfer', actions: 'beginTransfer' },
        ],
        RequestVote: vote,
        transferTimeout: { actions: 'abortTransfer' },
      },
    },
  },
});
