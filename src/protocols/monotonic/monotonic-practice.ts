import { decision, type QuestionKind } from '../toolkit.ts';
import { correctionOf } from './algorithm/process.ts';

const settings = [-300, -120, 80, 250].flatMap((skew) =>
  [10, 15, 40].map((delay) => ({
    text: `monotonic duration=1.1s\nnetwork delay=${delay}ms\n@0s skew S2 by=${skew}ms`,
  })),
);

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'correction',
    title: 'Cristian’s correction',
    settings,
    rules: [correctionOf],
    takes: 'time',
    asks: (worker) => `By how much does ${worker} move its time of day? Back is negative.`,
    why: 'The time in the reply is as old as the way back took. The best guess for that is half of the round trip.',
  }),
];
