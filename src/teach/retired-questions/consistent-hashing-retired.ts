/** Practice questions on moving keys. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { keysAreNew } from '../../protocols/consistent-hashing/algorithm/server.ts';

const ORDERS = ['add', 'remove', 'add']
  .map((order, place) => `@${place + 1}0ms trigger M1 timer=${order}S4`)
  .join('\n');

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'keys',
    title: 'Taking over keys',
    settings: [
      { text: `consistent-hashing clients=0 duration=700ms\nnetwork delay=5..60ms\nset resendEvery=60ms\n${ORDERS}` },
    ],
    rules: [keysAreNew],
    asks: (server) => `Keys arrive from their old owner. Does ${server} store them?`,
    why: 'Keys are sent again until they are confirmed. A second copy would undo the writes since the first.',
  }),
];
