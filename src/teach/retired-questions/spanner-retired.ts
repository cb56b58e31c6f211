/** Practice: when a leader may answer a read. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { canRead } from '../../protocols/spanner/algorithm/reads.ts';

const BANK = `spanner duration=250ms
network delay=4..10ms
@50ms C1 transfer from=Alice amount=30
@80ms..200ms every=35ms C2 audit`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'safe-time',
    title: 'Reading at a timestamp',
    settings: [{ text: BANK }],
    on: 'Read',
    rules: [canRead],
    asks: (leader) => `Does ${leader} answer the audit’s read now?`,
    why: {
      yes: 'No transfer can still commit at or before the audit’s timestamp.',
      no: 'A transfer may still commit at or before the audit’s timestamp, so the read waits.',
    },
  }),
];
