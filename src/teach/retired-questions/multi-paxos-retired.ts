/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { mayFollow } from '../../protocols/multi-paxos/algorithm/acceptor.ts';
import { hasEnoughAccepts } from '../../protocols/multi-paxos/algorithm/leader.ts';

const WRITES = 'duration=1s\nnetwork delay=5..40ms\n@200ms..900ms every=150ms C1 write x';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'accept',
    title: 'Accepting a proposal',
    settings: [{ text: `multi-paxos ${WRITES}\nset electionTimeout=60..150ms`, faults: ['slow'] }],
    on: 'Accept',
    rules: [mayFollow],
    asks: (server) => `Does ${server} accept the proposal?`,
    why: 'A promise rules out all lower ballots, in every slot.',
  }),
  decision({
    id: 'chosen',
    title: 'Choosing a value',
    settings: [4, 5, 6].map((servers) => ({ text: `multi-paxos processes=${servers} ${WRITES}` })),
    rules: [hasEnoughAccepts],
    asks: (leader) => `Does ${leader} now know that the value is chosen?`,
    why: 'Any two majorities share a server, so every later leader hears of a chosen value.',
  }),
];
