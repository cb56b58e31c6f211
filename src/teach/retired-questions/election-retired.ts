/** Practice questions on the ring election. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { passesOn } from '../../protocols/election/algorithm/ring.ts';

const RING = 'election processes=S3,S1,S5,S2,S6,S4 duration=200ms\nset algorithm=ring check=30ms';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'ring',
    title: 'Passing a number on',
    settings: ['S1', 'S3', 'S4'].map((first) => ({ text: `${RING}\n@1ms trigger ${first} timer=elect` })),
    rules: [passesOn],
    where: ({ facts }) => facts.candidate !== facts.own,
    asks: (node) => `In a ring election, the number of another node arrives. Does ${node} pass that number on?`,
    why: 'Only higher numbers travel on, so only the highest one gets all the way round.',
  }),
];
