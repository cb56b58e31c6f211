/** The practice questions that Lamport's clock and vector clocks share. */

import * as strings from '#strings/practice-topics.ts';
import type { Rule } from '../../core/rules/rule.ts';
import { decision, fieldOf, type QuestionKind } from '../../core/sim/protocol/practice.ts';
import type { ClockKind, ClockValue } from '../../core/sim/trace/logical-clock.ts';
import type { Talker } from './stamped-talk.ts';

type Rules = Readonly<Record<'onSend' | 'sentStamp' | 'onReceive', Rule>>;

/** A few events from 0 would keep a Lamport clock's numbers small and alike. */
const COUNTERS = [
  [0, 3, 1],
  [5, 2, 8],
  [11, 14, 7],
  [20, 19, 23],
];

export function clockQuestions(clock: ClockKind, { onSend, sentStamp, onReceive }: Rules): readonly QuestionKind[] {
  const text = `${clock} duration=900ms\nnetwork delay=20..150ms\nset pace=20..300ms`;
  const settings = [{ text }];
  const later = clock === 'vector' ? settings : COUNTERS.map((counters) => ({ text: text + initialLines(counters) }));
  const [takes, note] =
    clock === 'vector' ? (['list', strings.vectorNote] as const) : (['number', strings.lamportNote] as const);
  return [
    decision<Talker<ClockValue>, { readonly payload: { readonly stamp: ClockValue } }>({
      id: 'receive',
      title: strings.receiveTitle,
      asks: () => strings.asksReceive,
      why: strings.whyReceive,
      settings: later,
      takes,
      note,
      rules: [onReceive],
      where: ({ before }) => hasCounted(before),
      knows: ({ before }) => ({ [strings.lastStamp]: before.counter }),
      carries: ({ event }) => ({ [strings.receivedStamp]: event.payload.stamp }),
    }),
    decision<Talker<ClockValue>>({
      id: 'send',
      title: strings.sendTitle,
      asks: strings.asksSend,
      why: strings.whySend,
      settings: later,
      takes,
      note,
      rules: [onSend, sentStamp],
      where: ({ before }) => hasCounted(before),
      knows: ({ before }) => ({ [strings.lastStamp]: before.counter }),
      answer: ({ events }) => fieldOf(events, 'Message', 'stamp'),
    }),
    {
      id: 'timestamps',
      title: strings.timestampsTitle,
      picture: 'timestamps',
      settings,
      note: `${strings.fromZero} ${note}`,
    },
    { id: 'concurrent', title: strings.concurrentTitle, picture: 'concurrent', settings },
  ];
}

function initialLines(counters: readonly number[]): string {
  return counters.map((counter, place) => `\ninitial S${place + 1} counter=${counter}`).join('');
}

function hasCounted({ counter }: Talker<ClockValue>): boolean {
  return [counter].flat().some((count) => count > 0);
}
