import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { type Client, replyCounts } from '../../protocols/quorum/algorithm/client.ts';
import { hasSameTag } from '../../protocols/quorum/algorithm/entry.ts';
import type { Of } from '../../protocols/quorum/algorithm/messages.ts';
import { type Replica, replaces } from '../../protocols/quorum/algorithm/replica.ts';
import { hasEnoughAcks } from '../../protocols/quorum/algorithm/sizes.ts';
import { entryIn, entryWords, note, quorumsOf, settings } from '../../protocols/quorum/quorum-practice.ts';

export const kinds: readonly QuestionKind[] = [
  decision<Replica, Of<'Write'>>({
    id: 'store',
    title: 'Storing a write',
    settings,
    note,
    on: 'Write',
    rules: [replaces],
    asks: (replica) => `Does ${replica} replace its value?`,
    why: 'Writes arrive in any order. If every replica keeps the one with the highest version and writer, all end with the same value.',
    where: ({ before, event: { payload } }) => !hasSameTag(before.entries.get('x') ?? payload.entry, payload.entry),
    knows: ({ before }) => ({ value: entryWords(before.entries.get('x')) }),
    carries: ({ event }) => entryIn(event),
  }),
  decision<Client, Of<'Ack'>>({
    id: 'write-done',
    title: 'Finishing a write',
    settings,
    on: 'Ack',
    rules: [replyCounts, hasEnoughAcks],
    asks: (client) => `Is the write of ${client} now done?`,
    why: 'W different replicas must have this very write, so that every read of R replicas meets one of them.',
    counted: ({ round }) => round?.heard ?? [],
    knows: ({ before }) => ({
      ...quorumsOf(before),
      'current operation': before.request,
      'Ack so far from': before.round?.heard.join(', ') || null,
    }),
    carries: ({ event }) => ({ 'for operation': event.payload.request }),
    answer: ({ events }) => events.some(({ kind }) => kind === 'respond'),
  }),
];

export const releasedOrder = ['version', 'store', 'write-done', 'read', 'write-back', 'history'];
