import { decision, type QuestionKind } from '../toolkit.ts';
import { delayOf, offsetOf } from './algorithm/state.ts';

/** Fixed delays keep the timestamps whole milliseconds. */
const settings = [-80, -30, 50, 120].flatMap((skew) =>
  [8, 14, 20, 36].map((delay) => ({
    text: `ntp duration=1.3s
      network delay=10ms
      set processing=4ms
      @0s degrade S1->S2 delay=${delay}ms
      @0s skew S2 by=${skew}ms`,
  })),
);

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'offset',
    title: 'Computing the offset',
    settings,
    rules: [offsetOf],
    takes: 'time',
    asks: (client) => `Which offset does ${client} compute? It is positive if the server is ahead.`,
    why: 'T2 − T1 is the offset plus a delay, and T3 − T4 is the offset minus a delay. In their mean, equal delays cancel out.',
  }),
  decision({
    id: 'delay',
    title: 'Computing the delay',
    settings,
    rules: [delayOf],
    takes: 'time',
    asks: (client) => `Which round-trip delay does ${client} compute?`,
    why: 'Each difference is taken on one clock, so the offset has no part in it.',
  }),
];
