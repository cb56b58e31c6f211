/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isUpToDate } from '../../protocols/zookeeper/algorithm/server.ts';

const LAGGING = `zookeeper clients=1 duration=900ms
network delay=5..15ms
@100ms..800ms every=70ms C1 write x
@250ms degrade S1->S2 delay=90ms
@600ms trigger C1 timer=silence`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'reconnect',
    title: 'Changing server',
    settings: [{ text: LAGGING }],
    rules: [isUpToDate],
    asks: (server) => `Is ${server} allowed to continue this client’s session?`,
    why: 'A server answers reads from its own copy, so one that is behind would take the client back in time.',
  }),
];
