import { expect, it } from 'vitest';
import { plainText } from '../../../src/draw/sentence.ts';
import { verdictOn } from '../../../src/views/inspector/verdict.ts';
import { runText } from '../../support/gallery-run.ts';

const TALK =
  'processes=P,Q duration=1s\nset chatter=false\n@100ms trigger P timer=toQ:200ms\n@200ms trigger P timer=local';

function verdict(text, first, second) {
  const run = runText(text);
  const stamps = run.trace.steps('stamp', 0, run.trace.length);
  return plainText(verdictOn(run, stamps[first], stamps[second]));
}

it('names the earlier event first, with both timestamps', () => {
  expect(verdict(`vector ${TALK}`, 2, 0)).toMatch('[1 0] at P happened before [1 1] at Q.');
  expect(verdict(`vector ${TALK}`, 1, 2)).toMatch('[2 0] at P and [1 1] at Q are concurrent.');
  expect(verdict(`lamport ${TALK}`, 1, 2)).toMatch('Event 2 at P and Event 2 at Q are concurrent. No chain');
});

it('gives the true order where the vectors are wrong', () => {
  const wiped = `vector ${TALK}\n@400ms wipe P\n@600ms trigger P timer=local`;
  expect(verdict(wiped, 1, 3)).toMatch('[2 0] at P happened before [1 0] at P. The vectors of the two events do not');
});
