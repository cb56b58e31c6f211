/** The phone sends at the steady rate of one circuit, the other senders in bursts. The receiver only counts. */

import { drawWithin, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { PHONE, SWITCH, sendersIn } from './cast.ts';
import { type LineEvent, sendPacket, step } from './messages.ts';
import type { LineInput } from './options.ts';

interface Source extends Pick<LineInput, 'id' | 'seed' | 'options' | 'rules'> {
  readonly senders: number;
  readonly sent: number;
}

/** Bounds on the result of a changed rule, µs: time must pass, and no run lasts longer. */
const MIN_GAP = 100;
const MAX_GAP = 1e12;

export const source = reducer<Source, { readonly type: 'next' }>({
  id: 'sender',
  create: ({ id, seed, options, rules, processes }: LineInput) => ({
    id,
    seed,
    options,
    rules,
    senders: sendersIn(processes).length,
    sent: 0,
  }),
  start: (state) => [state, [startTimer('next', state.id === PHONE ? state.options.slot : idleTime(state))]],
  on: { next: sendNext },
});

const rule = rulesOver(({ rules }: Source) => rules, {
  circuits: [
    'condition',
    'whether the line is divided into circuits',
    ({ options }) => options.switching === 'circuit',
  ],
  senders: ['number', 'the number of senders, with the phone', ({ senders }) => senders],
  slot: ['time', 'the time for one packet on the line', ({ options }) => options.slot],
});

export const packetGap = rule('gap', {
  says: 'On a circuit it sends one packet in each round of slots. Otherwise it sends at the full speed of the line.',
  source: 'Kleppmann 2017, chapter 8',
  facts: ['circuits', 'senders', 'slot'],
  gives: 'time',
  is: 'if circuits then senders * slot else slot',
});

function sendNext(state: Source): Reaction<Source> {
  const {
    id,
    sent,
    senders,
    options: { slot, burst },
  } = state;
  const next = { ...state, sent: sent + 1 };
  const packet = sendPacket(SWITCH, { sender: id, number: next.sent });
  if (id === PHONE) return [next, [packet, startTimer('next', senders * slot)]];
  const gap = Math.min(Math.max(packetGap(state), MIN_GAP), MAX_GAP);
  const told = sent % burst === 0 ? [step('file', { packets: burst, gap })] : [];
  return [next, [...told, packet, startTimer('next', gap + idleTime(next))]];
}

/** 0 within a file. */
function idleTime({ id, seed, sent, options: { burst, idle } }: Source): number {
  return sent % burst === 0 ? drawWithin(seed, `${id}/idle/${sent / burst}`, idle) : 0;
}

type Receiver = { readonly received: number };

function take({ received }: Receiver, { payload }: LineEvent): Reaction<Receiver> {
  return [{ received: received + 1 }, [step('arrive', payload)]];
}

export const receiver = reducer<Receiver, LineEvent>({
  id: 'receiver',
  create: () => ({ received: 0 }),
  on: { Voice: take, Data: take },
});
