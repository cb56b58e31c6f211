/** What the algorithm promises, watched while the run grows, and moments worth a name that break no promise. */

import { broken, type Claim, type EventId, type ProcessId, type Situation, type TraceEvent } from '../../toolkit.ts';
import { messageOf } from '../algorithm/messages.ts';

/** By process: the last round it began, and the event that began it. */
type LastRounds = Readonly<Record<ProcessId, { readonly round: number; readonly event: EventId }>>;

/** Memory is immutable, for keyframes keep references to it; a verdict points at the events that show it. */
export const roundsGrow: Claim<LastRounds> = {
  id: 'rounds-grow',
  claim: 'No process begins a round with a number that is not above all its earlier ones, restarts included.',
  source: 'skeleton',
  on: ['role'],
  start: {},
  observe(memory, _world, event) {
    if (event.kind !== 'step' || event.detail.role !== 'waiting' || event.process === undefined)
      return [memory, undefined];
    const { process } = event;
    const round = Number(event.detail.round);
    const last = memory[process];
    const next = { ...memory, [process]: { round, event: event.id } };
    if (last === undefined || round > last.round) return [next, undefined];
    const message = `${process} begins round ${round} after it had begun round ${last.round}`;
    return [next, broken([last.event, event.id], message)];
  },
};

/** A claim has its own standard: this one compares the rounds itself, and does not ask the rule `pong-counts`. */
export const ownPong: Claim<LastRounds> = {
  id: 'own-pong',
  claim: 'A pong ends the round that it answers, and no other.',
  source: 'skeleton',
  on: ['role', 'receive'],
  start: {},
  observe(memory, world, event) {
    if (event.kind !== 'receive') return [openRounds(memory, event), undefined];
    const { process = '' } = event;
    const open = memory[process];
    const pong = messageOf(event);
    if (open === undefined || pong?.type !== 'Pong') return [memory, undefined];
    const hasEnded = world.snapshotOf(process).value === 'resting';
    if (hasEnded === (pong.payload.round === open.round)) return [memory, undefined];
    const message = `${process} gets pong ${pong.payload.round} and ${hasEnded ? 'ends' : 'does not end'} round ${open.round}`;
    return [memory, broken([open.event, event.id], message)];
  },
};

/** The rounds that wait for their pong, after this change of role. */
function openRounds(memory: LastRounds, event: TraceEvent): LastRounds {
  if (event.kind !== 'step' || event.process === undefined) return memory;
  const { [event.process]: _, ...others } = memory;
  if (event.detail.role !== 'waiting') return others;
  return { ...others, [event.process]: { round: Number(event.detail.round), event: event.id } };
}

/** Two rounds begun with no answer between them. */
export const unanswered: Situation<LastRounds> = {
  id: 'unanswered',
  title: 'A ping without an answer',
  on: ['role'],
  start: {},
  observe(memory, _world, event) {
    const { process = '' } = event;
    const open = memory[process];
    const next = openRounds(memory, event);
    return [next, open && next[process] && [open.event, event.id]];
  },
};
