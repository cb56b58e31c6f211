import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { seemsLost } from '../../protocols/tcp/algorithm/acknowledging.ts';
import { nextTimeout } from '../../protocols/tcp/algorithm/timing.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'fast-retransmit',
    title: 'Fast retransmit',
    settings: [{ text: 'tcp-reliability duration=1s\nnetwork delay=10..20ms loss=8%\nset bytes=300' }],
    rules: [seemsLost],
    asks: (sender) => `A duplicate ack arrives. Does ${sender} send a segment again now?`,
    why: 'One or two duplicates may only mean that a segment was overtaken. The third is taken for a loss.',
  }),
  decision({
    id: 'back-off',
    title: 'Backing off',
    settings: [150, 200, 350].map((ms) => ({
      text: `tcp-reliability duration=3s\nnetwork loss=40%\nset bytes=40 firstTimeout=${ms}ms leastTimeout=${ms}ms`,
    })),
    rules: [nextTimeout],
    asks: (end) => `${end} times out and sends a segment again. How long is its next timeout?`,
    why: 'The network may be overloaded, so each further try waits twice as long.',
    takes: 'time',
  }),
];
