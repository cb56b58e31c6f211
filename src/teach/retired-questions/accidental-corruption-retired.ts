import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isMajority } from '../../protocols/accidental-corruption/algorithm/process.ts';

const settings = [5, 6, 7].map((processes) => ({
  text: `accidental-corruption processes=${processes} duration=700ms
    network loss=15%
    @0s skew S2 by=2s`,
}));

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'majority',
    title: 'Accepting a time',
    settings,
    rules: [isMajority],
    asks: (client) => `The round is over. Does ${client} accept a time?`,
    why: 'It needs more than half of all servers, not of those that answered. Then one of them is right, if most servers are.',
  }),
];
