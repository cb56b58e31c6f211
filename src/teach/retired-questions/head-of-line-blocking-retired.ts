import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { mayUse } from '../../protocols/head-of-line-blocking/algorithm/receive-buffer.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'use-packet',
    title: 'Using a packet',
    settings: [
      { text: 'head-of-line-blocking duration=1s\nnetwork delay=10..14ms loss=8%\nset resources=4\n@0s C1 read page' },
    ],
    rules: [mayUse],
    asks: (browser) => `A packet arrives over HTTP/2. Can ${browser} use it at once?`,
    why: 'TCP delivers in order. A packet waits for every earlier one, even if that belongs to another resource.',
  }),
];
