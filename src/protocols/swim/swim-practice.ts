/** Practice questions on SWIM. */
import { decision, type QuestionKind } from '../toolkit.ts';
import { updateWins } from './algorithm/list.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'update',
    title: 'Comparing updates',
    settings: [{ text: 'swim duration=1s\nnetwork delay=5..20ms loss=25%\nset period=100ms pingTimeout=45ms' }],
    rules: [updateWins],
    asks: (node) => `An update about another node arrives. Does it change the list of ${node}?`,
    why: 'A higher incarnation is newer. In the same one a suspicion is newer, and a removal always wins.',
  }),
];
