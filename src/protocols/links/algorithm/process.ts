/** A sender counts items to a receiver, which accepts whatever comes from the sender. Others send items nobody asked for. */

import { kind, type ProcessId, type Reaction, reducer, startTimer, wholeNumber } from '../../toolkit.ts';
import * as strings from '../strings.ts';
import { FORGED_FROM, type ItemEvent, send, step } from './messages.ts';
import type { LinkInput } from './options.ts';

interface LinkProcess {
  readonly sender: ProcessId;
  readonly receiver: ProcessId;
  readonly receives: boolean;
  readonly interval: number;
  /** Items sent so far; on stable storage, so that no number is used twice. */
  readonly sent: number;
  /** Of the receiver: the item accepted last, and how many there were. */
  readonly last: number;
  readonly accepted: number;
}

function create({ id, processes, options: { interval } }: LinkInput): LinkProcess {
  const [sender = id, receiver = id] = processes;
  return { sender, receiver, receives: id === receiver, interval, sent: 0, last: 0, accepted: 0 };
}

function sendItem(process: LinkProcess): Reaction<LinkProcess> {
  const number = process.sent + 1;
  return [
    { ...process, sent: number },
    [send(process.receiver, 'Item', { number }), startTimer('interval', process.interval)],
  ];
}

/** Only the sender's items count. Who sent one is what the link says. */
function handleItem(process: LinkProcess, { from, payload: { number } }: ItemEvent): Reaction<LinkProcess> {
  if (!process.receives) return [process, []];
  if (from !== process.sender) return [process, [step('ignore', { number, from })]];
  return [
    { ...process, last: number, accepted: process.accepted + 1 },
    [step('accept', { number, from, previous: process.last })],
  ];
}

const linkProcess = reducer<LinkProcess, ItemEvent | { readonly type: 'interval' }>({
  id: 'links',
  create,
  start: (state) => [state, state.receives ? [] : [startTimer('interval', state.interval)]],
  on: { interval: sendItem, Item: handleItem },
});

export const linkKind = kind({
  machine: linkProcess,
  timers: ['interval'],
  durable: ['sent'],
  initial: { sent: wholeNumber(0, FORGED_FROM - 1) },
  role: ({ receives }) => (receives ? 'receiving' : 'sending'),
  badge: ({ receives, sent, last }) => String(receives ? last : sent),
  facts: [
    { field: 'accepted', label: strings.accepted, when: ({ receives }) => receives },
    { field: 'lastItem', label: strings.lastItem, of: 'last', when: ({ receives }) => receives },
    { label: strings.sentCount, of: 'sent', when: ({ receives }) => !receives },
  ],
});
