/** Practice questions, with four to seven replicas. */
import { decision, type QuestionKind } from '../toolkit.ts';
import { quorumSize } from './algorithm/quorums.ts';

export const settings = [4, 5, 6, 7].map((replicas) => ({
  text: `pbft processes=${replicas} duration=400ms\nnetwork delay=5..20ms\n@10ms C1 write x=red`,
}));

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'quorum',
    title: 'The size of a quorum',
    settings,
    rules: [quorumSize],
    takes: 'number',
    asks: (replica) => `How many matching votes does ${replica} need in each phase?`,
    why: 'It is the smallest size at which any two quorums share f + 1 replicas, and so a loyal one.',
  }),
];
