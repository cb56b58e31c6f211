import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { suspects } from '../../protocols/phi-accrual/algorithm/detector.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'suspect',
    title: 'Suspecting a peer',
    settings: [{ text: 'phi-accrual duration=1500ms\nnetwork delay=2..60ms loss=25%\nset threshold=3 check=50ms' }],
    rules: [suspects],
    where: ({ facts }) => Number(facts.phi) < 100,
    asks: (node) => `Does ${node} suspect its peer now?`,
    why: 'The length of a silence does not decide. φ says how unusual it is among the gaps seen so far.',
  }),
];
