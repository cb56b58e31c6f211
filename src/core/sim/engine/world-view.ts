/** Converts a simulation state into the `World` that views draw. */

import { partitionPoint } from '../../base/count-while.ts';
import { lazyFields } from '../../base/lazy-fields.ts';
import type { ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { LinkParameters } from '../network/links.ts';
import type { MessageInFlight } from '../network/message.ts';
import { acknowledgementOf, carriesMessage, isSuperfluous, waitingMessages } from '../network/transport/describe.ts';
import type { Flight, LinkState, ProcessState, TimerState, World } from '../world.ts';
import { isDrawn } from '../world.ts';
import { monotonicReading, reading } from './clock.ts';
import type { ProcessRecord } from './process-record.ts';
import { unreadBy } from './process-record.ts';
import { type PastState, pastState, type SimulationState } from './simulation-state.ts';
import type { LocalTimer } from './timers.ts';

/** About how many messages are drawn at most. Among more, a user cannot pick one out. */
const MAX_DRAWN = 100;

/**
 * `events` is the number of events so far. Links and messages are computed lazily: most callers need only one process.
 */
export function describeWorld(state: SimulationState, trace: Trace, at: TrueTime, events: number): World {
  const past = pastState(state);
  const carried =
    state.scenario.network.transport === 'datagram' ? past.inFlight : past.inFlight.filter(carriesMessage);
  let drawnOneIn = 1;
  while (carried.length > drawnOneIn * MAX_DRAWN) drawnOneIn *= 2;
  const processes = past.records.map((record) => processState(past, record, trace, at));
  return withNetwork({ past, drawnOneIn }, { at, events, isHeld: past.holds > 0, processes, drawnOneIn });
}

const withNetwork = lazyFields<
  { readonly past: PastState; readonly drawnOneIn: number },
  Pick<World, 'links' | 'flights' | 'drawnFlights' | 'undelivered' | 'acknowledgements'>
>({
  links: ({ past }) => linkStates(past),
  flights: ({ past }) => flightsWhere(past, carriesMessage),
  drawnFlights: ({ past, drawnOneIn }) =>
    flightsWhere(past, (one) => carriesMessage(one) && isDrawn(one.send, drawnOneIn)),
  undelivered: ({ past }) => waitingMessages(past),
  acknowledgements: ({ past }) =>
    inOrder(past, (one) => !carriesMessage(one)).flatMap((message) => acknowledgementOf(past, message)),
});

const withInbox = lazyFields<readonly [PastState, ProcessRecord], Pick<ProcessState, 'inbox'>>({
  inbox: ([past, record]) =>
    unreadBy(record)
      .filter(carriesMessage)
      .map((message, place) => flightOf(past, message, place < record.queue.length)),
});

function inOrder(past: PastState, predicate: (message: MessageInFlight) => boolean): MessageInFlight[] {
  return past.inFlight.filter(predicate).sort((a, b) => a.sequence - b.sequence);
}

export function flightsWhere(past: PastState, predicate: (message: MessageInFlight) => boolean): Flight[] {
  return inOrder(past, predicate).map((message) =>
    past.holds > 0 ? Object.assign(flightOf(past, message), { waitsAt: 'link' as const }) : flightOf(past, message),
  );
}

function processState(state: PastState, record: Readonly<ProcessRecord>, trace: Trace, at: TrueTime): ProcessState {
  const { id, lane, status, snapshot, lastEvent, snapshotBefore, clock } = record;
  const last = lastTick(trace, lane, state.events);
  return withInbox([state, record], {
    id,
    lane,
    client: lane >= state.scenario.processes.length,
    status,
    queued: record.queue.length,
    snapshot,
    lastEvent,
    snapshotBefore,
    stable: status === 'crashed' ? record.stable : state.protocol.stable(snapshot),
    clock: {
      offset: clock.offset,
      drift: clock.drift,
      reading: reading(clock, at),
      monotonic: monotonicReading(clock, at),
    },
    timers: record.timers.list().map((timer) => timerState(timer, state.lanes)),
    lamport: last < 0 ? 0 : trace.lamport(last),
    vector: trace.lanes.map((_, other) => (last < 0 ? 0 : trace.vector(last, other))),
  });
}

function timerState({ id, name, event, setAt, dueAt }: LocalTimer, lanes: readonly ProcessId[]): TimerState {
  if (typeof id === 'number') return { name, setAt, dueAt, ofTransport: true };
  const peer = lanes.find((lane) => Object.values(event).includes(lane));
  return peer === undefined ? { name, setAt, dueAt } : { name, setAt, dueAt, peer };
}

/** The last event before `end` that ticked the lane's clock, or −1. */
function lastTick(trace: Trace, lane: number, end: EventId): EventId {
  const count = partitionPoint(trace.tickCount(lane), (index) => trace.tick(lane, index + 1) < end);
  return count === 0 ? -1 : trace.tick(lane, count);
}

function linkStates(state: PastState): LinkState[] {
  const { lanes, links, sent, scenario } = state;
  return lanes.flatMap((from, a) =>
    lanes.flatMap((to, b): LinkState[] => {
      if (a === b) return [];
      const link = a * lanes.length + b;
      const { lossPpm, duplicatePpm, delay } = links.figures[link] as LinkParameters; // one for each pair
      const loss = lossPpm / 1_000_000;
      const duplicate = duplicatePpm / 1_000_000;
      const { network } = scenario;
      const sameDelay = delay[0] === network.delay[0] && delay[1] === network.delay[1];
      const degraded = loss !== network.loss || duplicate !== network.duplicate || !sameDelay;
      return [{ from, to, cut: !links.open[link], degraded, loss, duplicate, delay, sent: sent[link] as number }];
    }),
  );
}

function flightOf(state: PastState, message: MessageInFlight, isQueued = false): Flight {
  const from = state.lanes[message.from] as string;
  const to = state.lanes[message.to] as string;
  const { number, copy, type, payload, send, sentAt, arrivesAt, dropReason } = message;
  const flight = {
    message: `${from}-${to}.${number}`,
    copy,
    from,
    to,
    type,
    payload,
    send,
    sentAt,
    arrivesAt,
  };
  const withLoss = dropReason === undefined ? flight : { ...flight, loss: { reason: dropReason, endsAt: message.at } };
  return !isQueued && isSuperfluous(state, message) ? { ...withLoss, superfluous: true } : withLoss;
}
