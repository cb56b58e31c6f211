import { expect, it } from 'vitest';
import { answerToLastLine } from '../chain/answer-to-last-line.ts';

it.each([
  ['primary-backup/single-write', ['set ack=primary'], 'This run was lucky. With asynchronous replication'],
  ['primary-backup/single-write', ['@20ms crash S3'], 'An ok needs only 2 of the 3 servers'],
  ['primary-backup/single-write', ['@20ms crash M1'], 'Requests do not pass through the monitor'],
  ['primary-backup/one-write', ['@500ms wipe M1'], 'This run was lucky. Monitor lost its disk'],
])('the answer in %s to the last of %j says: %s', (path, lines, words) => {
  expect(answerToLastLine(path, lines)).toContain(words);
});

it('does not say that heartbeats come in time when the monitor is down', () => {
  const lines = ['@200ms crash M1', '@100ms cut S1->M1'];
  expect(answerToLastLine('primary-backup/one-write', lines)).not.toContain('that does not happen');
});

it('tells why a setting has its effect', () => {
  expect(answerToLastLine('primary-backup/single-write', ['set ack=all'])).toContain('it waits for every backup');
});
