/** While a `hold` lasts, nothing arrives and no timer fires by itself: `deliver`, `lose` and `trigger` decide. */

import { present } from '../../base/assert.ts';
import type { MessageMove, Micros } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { MessageInFlight } from '../network/message.ts';
import { recordLoss } from '../network/network.ts';
import { carriesMessage } from '../network/transport/describe.ts';
import { keptEntry, sendSegment } from '../network/transport/sending.ts';
import { arrive } from './process.ts';
import { beginService } from './service.ts';
import type { SimulationState } from './simulation-state.ts';
import { refreshNext } from './timers.ts';

/** The time between two moves. It is short, so that it barely affects timers. */
export const STEP: Micros = 1_000;

export function changeHolds(state: SimulationState, change: 1 | -1): void {
  state.holds += change;
  for (const record of state.records) {
    record.snoozes += change;
    if (change === 1 && record.status === 'up') beginService(state, record);
    else refreshNext(record);
  }
}

/** Ends at once what is not worth holding: messages that are lost anyway, and the transport's acknowledgements. */
export function settle(state: SimulationState): void {
  // What a process must get first has a step of its own, after which this is called again.
  while (state.handovers.length === 0) {
    const settled = state.inFlight.remove((message) => message.dropReason !== undefined || !carriesMessage(message));
    if (settled.length === 0) return;
    for (const message of settled) arrive(state, message);
  }
}

/** Tells the trace how long the oldest message has waited, so that views look far enough back for its arrow. */
export function noteWaiting(state: SimulationState): void {
  for (const { sentAt, segment } of state.inFlight.copy())
    state.writer?.noteFlight(state.now - (segment?.firstSentAt ?? sentAt) + 1);
}

/** If not, the move is moot. */
export function canMove(state: SimulationState, move: MessageMove): boolean {
  const { network } = state.scenario;
  const { from, to, number } = readAddress(state, move);
  if (move.keep === true && network.transport !== 'datagram') return false;
  const onLink = copiesOn(state, from, to);
  if (
    move.kind === 'deliver' &&
    network.fifo &&
    onLink.some((other) => other.number < number && isAwaited(state, other))
  )
    return false;
  return onLink.some((copy) => copy.number === number) || (move.kind === 'deliver' && isKept(state, move));
}

export function carryOutMove(state: SimulationState, move: MessageMove, cause: EventId): void {
  const { from, to, number } = readAddress(state, move);
  const copies = () => copiesOn(state, from, to).filter((copy) => copy.number === number);
  if (copies().length === 0) {
    const sender = present(state.records[from], 'sender');
    sendSegment(state, sender, to, present(keptEntry(state, move.message), 'message that is kept'), cause);
  }
  const all = copies();
  const first = all.reduce((one, other) => (other.copy < one.copy ? other : one));
  noteWaiting(state);
  state.inFlight.remove((message) => message === first);
  if (move.keep === true) state.inFlight.push({ ...first, copy: Math.max(...all.map(({ copy }) => copy)) + 1 });
  if (move.kind === 'lose') recordLoss(state, first, 'dropped');
  else arrive(state, first);
}

/** A reliable link sends it again if no copy is on the way. */
function isKept(state: SimulationState, move: MessageMove): boolean {
  const sender = state.records[readAddress(state, move).from];
  return sender?.status === 'up' && keptEntry(state, move.message) !== undefined;
}

/** Reliable links put their messages in order themselves. */
function isAwaited({ scenario }: SimulationState, { dropReason }: MessageInFlight): boolean {
  return scenario.network.transport === 'datagram' && dropReason === undefined;
}

function copiesOn({ inFlight }: SimulationState, from: number, to: number): readonly MessageInFlight[] {
  return inFlight.copy().filter((message) => message.from === from && message.to === to && carriesMessage(message));
}

function readAddress({ laneOf }: SimulationState, { message }: MessageMove) {
  const [from = '', to = '', number] = message.split(/[-.]/);
  return { from: laneOf.get(from) ?? -1, to: laneOf.get(to) ?? -1, number: Number(number) };
}
