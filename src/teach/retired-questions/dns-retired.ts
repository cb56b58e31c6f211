import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { answerIsValid } from '../../protocols/dns/algorithm/cache.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'from-cache',
    title: 'Answering from the cache',
    settings: [300, 500, 800].map((ttl) => ({
      text: `dns duration=3s\nnetwork delay=10ms\nset ttl=${ttl}ms\ninitial auth www="10.0.0.1"\n@0s..3s every=230ms C1 read www`,
    })),
    rules: [answerIsValid],
    asks: (resolver) => `A client looks up a cached name. Does ${resolver} answer from its cache?`,
    why: 'A resolver may use an entry until its time to live is over, even if the record has changed.',
  }),
];
