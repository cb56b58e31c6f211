/** The switch puts at most one packet on the line in each slot. Circuits take the slots in turn (time-division multiplexing). */

import type { ProcessId, Reaction, World } from '../../toolkit.ts';
import { present, reducer, rulesOver, startTimer, stateIn } from '../../toolkit.ts';
import { RECEIVER, SWITCH, sendersIn } from './cast.ts';
import { type LineEvent, type Packet, sendPacket, step } from './messages.ts';
import { type LineInput, MAX_BUFFER } from './options.ts';

interface Switch extends Pick<LineInput, 'options' | 'rules'> {
  readonly senders: readonly ProcessId[];
  /** The index of the sender whose circuit has the next slot. */
  readonly turn: number;
  /** Oldest first. */
  readonly queue: readonly Packet[];
}

export const lineSwitch = reducer<Switch, LineEvent | { readonly type: 'slot' }>({
  id: 'switch',
  create: ({ options, rules, processes }: LineInput) => ({
    options,
    rules,
    senders: sendersIn(processes),
    turn: 0,
    queue: [],
  }),
  start: (state) => [state, [startTimer('slot', state.options.slot)]],
  on: { Voice: store, Data: store, slot: fillSlot },
});

export function switchIn(world: World): Switch {
  return present(stateIn(lineSwitch, world, SWITCH), 'switch');
}

export function hasCircuits({ options }: Switch): boolean {
  return options.switching === 'circuit';
}

const rule = rulesOver(({ rules }: Switch) => rules, {
  circuits: ['condition', 'whether the line is divided into circuits', hasCircuits],
  own: ['number', 'the packets of this sender in the switch'],
  reserved: ['condition', 'whether the slot belongs to the packet’s sender'],
});

export const withinRate = rule('within-rate', {
  says: 'A circuit holds at most two packets, which is enough to even out their arrivals.',
  source: 'Lightcone',
  facts: ['circuits', 'own'],
  is: 'not circuits or own < 2',
});

function store(state: Switch, { payload }: LineEvent): Reaction<Switch> {
  const { queue } = state;
  const arrival = { ...payload, ahead: queue.length };
  const own = queue.filter(({ sender }) => sender === payload.sender).length;
  const room = hasCircuits(state) ? MAX_BUFFER : state.options.buffer;
  if (!withinRate(state, { own }) || queue.length >= room) return [state, [step('overflow', arrival)]];
  return [{ ...state, queue: [...queue, payload] }, [step('enqueue', arrival)]];
}

export const mayUseSlot = rule('may-use-slot', {
  says: 'With circuits, a packet may use only a slot of its sender. Otherwise it may use any slot.',
  source: 'Kleppmann 2017, chapter 8',
  facts: ['circuits', 'reserved'],
  is: 'not circuits or reserved',
});

function fillSlot(state: Switch): Reaction<Switch> {
  const { senders, turn } = state;
  const owner = present(senders[turn], 'sender');
  const place = state.queue.findIndex(({ sender }) => mayUseSlot(state, { reserved: sender === owner }));
  const packet = state.queue[place];
  const queue = state.queue.filter((_, index) => index !== place);
  const queued = queue.length;
  const effects = packet
    ? [step('forward', { ...packet, queued }), sendPacket(RECEIVER, packet)]
    : [step('unused', { owner, queued })];
  return [{ ...state, queue, turn: (turn + 1) % senders.length }, [...effects, startTimer('slot', state.options.slot)]];
}
