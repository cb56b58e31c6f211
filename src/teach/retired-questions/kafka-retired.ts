/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { newWatermark } from '../../protocols/kafka/algorithm/leader.ts';

const BUSY = `kafka duration=600ms
network delay=10..50ms
set acks=1
@10ms..550ms every=50ms C1 write x`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'watermark',
    title: 'Finding the high watermark',
    settings: [{ text: BUSY }],
    on: 'Fetch',
    rules: [newWatermark],
    takes: 'number',
    asks: (leader) => `At which offset is the high watermark of ${leader}?`,
    why: 'A record is committed only when every in-sync replica has it, because any of them may be elected.',
  }),
];
