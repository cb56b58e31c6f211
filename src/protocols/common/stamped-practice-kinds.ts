/** The practice questions that Lamport's clock and vector clocks share. */

import * as strings from '#strings/practice-logical-clocks.ts';
import { type ClockKind, type ClockValue, decision, joined, type QuestionKind, type Rule } from '../toolkit.ts';
import type { Talker } from './stamped-talk.ts';

export interface Clock {
  readonly onReceive: Rule;
  readonly protocol: ClockKind;
  readonly takes: 'number' | 'list';
  readonly note: string;
  /** `initial` lines for the questions about one event. Left out, the clocks begin at 0. */
  readonly starts?: readonly string[];
}

export function clockQuestions(clock: Clock): readonly QuestionKind[] {
  const { protocol, note, onReceive } = clock;
  const settings = [{ text: scenarioText(protocol) }];
  return [
    decision<Talker<ClockValue>, { readonly payload: { readonly stamp: ClockValue } }>({
      ...aboutOneEvent(clock),
      id: 'receive',
      title: strings.receiveTitle,
      rules: [onReceive],
      asks: () => strings.asksReceive,
      why: strings.whyReceive,
      knows: ({ before }) => ({ [strings.lastStamp]: before.counter }),
      carries: ({ event }) => ({ [strings.receivedStamp]: event.payload.stamp }),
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

export function aboutOneEvent({ protocol, takes, note, starts }: Clock) {
  const text = scenarioText(protocol);
  return {
    settings: starts?.map((start) => ({ text: `${text}\n${start}` })) ?? [{ text }],
    note: joined([starts && strings.hasRunBefore, note]),
    takes,
  };
}

function scenarioText(protocol: ClockKind): string {
  return `${protocol} duration=900ms\nnetwork delay=20..150ms\nset pace=20..300ms`;
}
