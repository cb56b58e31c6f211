import { decision, type QuestionKind } from '../toolkit.ts';
import { timeoutLength } from './algorithm/process.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'timeout',
    title: 'Choosing a timeout',
    settings: [8, 15, 20, 35, 40, 120].map((ms) => ({
      text: `timing-models duration=300ms\nnetwork delay=2..${ms}ms`,
    })),
    note: 'Both bounds always hold, and no message is lost.',
    rules: [timeoutLength],
    takes: 'time',
    asks: (client) => `${client} sends a request. What is the shortest timeout that proves a crash?`,
    why: 'The request may take d, the server may need r, and the reply may take d again.',
  }),
];
