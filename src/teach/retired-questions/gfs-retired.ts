/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { allWritten } from '../../protocols/gfs/algorithm/chunkserver.ts';

const appends = (processes: number) => ({
  text: `gfs processes=${processes} duration=600ms\nnetwork delay=5..15ms\n@10ms C1 record-append text=milk`,
});

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'success',
    title: 'Reporting an append',
    settings: [4, 5, 6].map(appends),
    on: 'Written',
    rules: [allWritten],
    asks: (primary) => `Does ${primary}, the primary, report success now?`,
    why: 'A client may read from any one replica, so a majority is not enough: every replica must have the record.',
  }),
];
