/** Practice: the check for write conflicts under snapshot isolation. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isWriteConflict } from '../../protocols/isolation/algorithm/execute.ts';

const COUNTER = `isolation duration=600ms
network delay=5..20ms
@0ms..500ms every=90ms C1 add key=x amount=1
@30ms..500ms every=90ms C1 commit
@0ms..500ms every=130ms C2 read x
@40ms..500ms every=130ms C2 add key=x amount=1
@80ms..500ms every=130ms C2 commit`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'write-conflict',
    title: 'Writing under snapshot isolation',
    settings: [{ text: COUNTER }],
    rules: [isWriteConflict],
    note: 'Commits are numbered in their order. The initial value has the number 0.',
    asks: (database) => `Under snapshot isolation, a transaction writes a key. Does ${database} abort it now?`,
    why: {
      yes: 'Its snapshot lacks the key’s latest version, so its write would lose that update.',
      no: 'Its snapshot has the key’s latest version.',
    },
  }),
];
