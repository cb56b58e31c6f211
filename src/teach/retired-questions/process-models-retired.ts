import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isNew } from '../../protocols/process-models/algorithm/process.ts';
import * as strings from '../../protocols/process-models/strings.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'count',
    title: strings.countTitle,
    settings: [{ text: 'process-models duration=1500ms\nnetwork delay=5..90ms' }],
    rules: [isNew],
    asks: strings.asksCount,
    why: strings.whyCount,
  }),
];
