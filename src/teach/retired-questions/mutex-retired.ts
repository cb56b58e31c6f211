/** Practice questions on mutual exclusion. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { goesFirst } from '../../protocols/mutex/algorithm/state.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'defer',
    title: 'Deferring a reply',
    settings: [{ text: 'mutex processes=4 duration=500ms\nnetwork delay=5..40ms\nset entries=3 hold=10ms' }],
    note: 'The nodes use Ricart-Agrawala. The first request is the node’s own.',
    on: 'Request',
    rules: [goesFirst],
    asks: (node) => `${node} has asked to enter, and the other request arrives. Does it defer its reply?`,
    why: 'It defers if its own request goes first: by the lower timestamp, and in a tie by the lower rank.',
  }),
];
