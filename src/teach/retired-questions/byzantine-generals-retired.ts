/** Practice questions. One lieutenant’s clock is fast, so that it decides at an instant of its own. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { attackWins } from '../../protocols/byzantine-generals/algorithm/state.ts';

const FAULTS = 'model process=arbitrary\n@0s drift S2 ppm=1000\n@0s corrupt S1 behaviour=random';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'majority',
    title: 'Deciding by majority',
    settings: [4, 5].map((generals) => ({
      text: `byzantine-generals processes=${generals} duration=150ms\n${FAULTS}`,
    })),
    rules: [attackWins],
    asks: (lieutenant) => `The last round ends. Does ${lieutenant} attack?`,
    why: 'A lieutenant follows the majority. Without one, all take the same default: retreat.',
  }),
];
