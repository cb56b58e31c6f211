/** Practice: what a new coordinator decides. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { mayCommit } from '../../protocols/three-phase-commit/algorithm/termination.ts';

const CRASH = `three-phase-commit processes=5 duration=700ms
network delay=5..30ms loss=10%
@10ms C1 write x=1
@200ms crash T1`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'termination',
    title: 'Deciding without the coordinator',
    settings: [{ text: CRASH }],
    rules: [mayCommit],
    note: 'Every other known state is “in doubt”.',
    asks: (database) => `${database} is the new coordinator. Does it go on to commit?`,
    why: {
      yes: 'One precommit shows that all voted yes.',
      no: 'Nobody can have committed, because a commit waits until all that are up have precommitted.',
    },
  }),
];
