import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { replyCounts } from '../../protocols/timeouts/algorithm/client.ts';
import * as strings from '../../protocols/timeouts/strings.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'reply',
    title: strings.replyTitle,
    settings: [{ text: 'timeouts duration=2s\nset timeout=70ms work=10..90ms\n@0s..2s every=80ms C1 write x' }],
    rules: [replyCounts],
    asks: strings.asksReply,
    why: strings.whyReply,
  }),
];
