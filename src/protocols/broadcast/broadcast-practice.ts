/** Practice questions on the hold-back queue. */
import { decision, type QuestionKind } from '../toolkit.ts';
import { causalTurn } from './algorithm/member.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'causal',
    title: 'Causal delivery',
    settings: [{ text: 'broadcast duration=1.2s\nnetwork delay=5..300ms\nset relay=false chatter=3' }],
    on: 'Post',
    rules: [causalTurn],
    asks: (member) => `A message arrives in causal broadcast. Does ${member} deliver it now?`,
    why: 'It must have delivered all that the sender had: no entry of the message’s vector may be larger than its own.',
  }),
];
