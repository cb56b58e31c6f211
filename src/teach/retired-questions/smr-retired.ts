/** Practice questions. The network reorders messages, so that entries overtake each other. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { leavesNoGap } from '../../protocols/smr/algorithm/replica.ts';
import * as strings from '../../protocols/smr/strings.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'entries',
    title: strings.titleTaking,
    settings: [{ text: 'smr duration=1s\nnetwork delay=5..80ms\n@10ms..600ms every=60ms C1 append x=a' }],
    rules: [leavesNoGap],
    where: ({ facts }) => Number(facts.index) > Number(facts.length),
    asks: strings.asksTaking,
    why: strings.whyTaking,
  }),
];
