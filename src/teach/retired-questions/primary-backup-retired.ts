/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isNewerLog } from '../../protocols/primary-backup/algorithm/failover.ts';
import { mayAnswer } from '../../protocols/primary-backup/algorithm/reads.ts';

const FAILOVERS = `primary-backup duration=2.4s
network delay=10..30ms
set ack=primary failoverTimeout=200ms requestTimeout=100ms
@20ms..2.3s every=120ms C1 write x`;

const SESSION = `primary-backup duration=1s
network delay=10..40ms
set reads=session
@20ms..900ms every=300ms C1 write x
@100ms..900ms every=150ms C1 read x`;

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'newer-log',
    title: 'Choosing the new primary',
    settings: [{ text: FAILOVERS, faults: ['partition', 'crash'] }],
    rules: [isNewerLog],
    asks: (monitor) => `Does ${monitor} prefer this log to the best one so far?`,
    why: 'The later epoch wins, because an old primary may have writes that nobody else got. Then the length decides.',
  }),
  decision({
    id: 'session-read',
    title: 'Answering a session read',
    settings: [{ text: SESSION }],
    on: 'Read',
    rules: [mayAnswer],
    asks: (server) => `Does ${server} answer this read at once?`,
    why: 'A client must never see less than it has seen before, so a server that is behind holds the read.',
  }),
];
