/** The algorithm as the page lists it, its usual mistakes, and its flaw. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { isNew, writesFirst } from './process.ts';

export const listing = [
  section('When the client’s interval ends', 'It sends its next request, or the same again if that has no reply.'),
  section(
    'When the server gets a request',
    offer(isNew, { leftOut: 'true', mistakes: { 'Count the last request again': 'request >= done' } }),
    'If so, it adds 1 to its count. Either way, it replies with the count.',
    offer(writesFirst, { leftOut: 'false' }),
  ),
  section('When the server restarts', 'Its memory is empty. It reads the count and the last number from its disk.'),
];

export const flaws = defineFlaws([
  {
    id: 'reply-before-writing',
    title: 'Reply before writing to disk',
    rule: 'The server writes an addition to stable storage before it acknowledges it.',
    source: 'Cachin, Guerraoui, Rodrigues 2011, §2.2',
    changes: { 'writes-first': 'false' },
    breaks: ['nothing-lost'],
  },
]);
