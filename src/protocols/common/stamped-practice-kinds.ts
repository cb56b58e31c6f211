/** The practice questions that Lamport's clock and vector clocks share. */

import * as strings from '#strings/practice-topics.ts';
import { joined } from '../../core/base/words.ts';
import { decision, fieldOf, type QuestionKind } from '../../core/questions/practice.ts';
import type { Rule } from '../../core/rules/rule.ts';
import type { ClockKind, ClockValue } from '../../core/sim/trace/logical-clock.ts';
import type { Talker } from './stamped-talk.ts';

interface Clock extends Readonly<Record<'onSend' | 'sentStamp' | 'onReceive', Rule>> {
  readonly protocol: ClockKind;
  readonly takes: 'number' | 'list';
  readonly note: string;
  /** `initial` lines for the questions about one event. Left out, the clocks begin at 0. */
  readonly starts?: readonly string[];
}

export function clockQuestions(clock: Clock): readonly QuestionKind[] {
  const { protocol, takes, note, starts, onSend, sentStamp, onReceive } = clock;
  const text = `${protocol} duration=900ms\nnetwork delay=20..150ms\nset pace=20..300ms`;
  const settings = [{ text }];
  const oneEvent = {
    settings: starts?.map((start) => ({ text: `${text}\n${start}` })) ?? settings,
    note: joined([starts && strings.hasRunBefore, note]),
    takes,
  };
  return [
    decision<Talker<ClockValue>, { readonly payload: { readonly stamp: ClockValue } }>({
      ...oneEvent,
      id: 'receive',
      title: strings.receiveTitle,
      rules: [onReceive],
      asks: () => strings.asksReceive,
      why: strings.whyReceive,
      knows: ({ before }) => ({ [strings.lastStamp]: before.counter }),
      carries: ({ event }) => ({ [strings.receivedStamp]: event.payload.stamp }),
    }),
    decision<Talker<ClockValue>>({
      ...oneEvent,
      id: 'send',
      isRetired: true,
      title: strings.sendTitle,
      rules: [onSend, sentStamp],
      asks: strings.asksSend,
      why: strings.whySend,
      knows: ({ before }) => ({ [strings.lastStamp]: before.counter }),
      answer: ({ events }) => fieldOf(events, 'Message', 'stamp'),
    }),
    {
      id: 'timestamps',
      title: strings.timestampsTitle,
      picture: 'timestamps',
      settings,
      note: joined([strings.fromZero, note]),
    },
    { id: 'concurrent', title: strings.concurrentTitle, picture: 'concurrent', settings },
  ];
}
