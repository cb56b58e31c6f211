/** Practice questions on leases. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { setCounts } from '../../protocols/cache/algorithm/cache-server.ts';

const REQUESTS = ['C1 read x', 'C2 read x', 'C3 write x']
  .map((request) => `@0s..600ms every=150ms ${request}`)
  .join('\n');

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'set',
    title: 'Filling the cache',
    settings: [{ text: `cache clients=3 duration=800ms\nnetwork delay=2..40ms\n${REQUESTS}` }],
    rules: [setCounts],
    asks: (cache) => `A reader sends a set. Does ${cache} store its value?`,
    why: 'A delete cancels the lease. The reader may have asked the database before that write, so its value may be old.',
  }),
];
