/** The sentence of the moment says what happens, also where a rule is left out. */
import { expect, it } from 'vitest';
import { sentenceOf } from '../../src/story/moments/moment.ts';
import { galleryRun } from '../support/gallery-run.ts';

function told(protocolId: string, path: string): readonly string[] {
  const simulation = galleryRun(`${protocolId}/${path}`);
  return [
    ...new Set(Array.from({ length: simulation.trace.length }, (_, id) => String(sentenceOf(simulation, id) ?? ''))),
  ];
}

it.each([
  ['raft', 'commit-without-majority', 'Entry 1 is only on S4, no majority of 5. S4 commits it anyway, so'],
  ['raft', 'leader-drops-entries', 'S2 is the new leader and removes its own entries from index 1 on.'],
  [
    'consensus',
    'ignore-accepted',
    'The promises report red, which may have won already. P2 ignores it and proposes its own blue.',
  ],
  ['consensus', 'invent-value', 'A majority has promised. P1 proposes P1’s guess, which no client has requested.'],
  ['consensus', 'minority-quorum', 'P1 has a promise from only 1 of 3 acceptors. It needs 2, but proposes red.'],
  ['two-phase-commit', 'ignore-a-no', 'Only S1 and S2 voted yes. T1 commits all the same, although'],
  ['two-phase-commit', 'forget-decision', 'It tells them to commit, but writes nothing to disk.'],
  ['lease', 'store-forgets', 'K1 crashes. It forgets what it has granted.'],
  ['lease', 'store-forgets', 'R1 has already seen a later request, so it refuses the read.'],
  [
    'ping-heartbeat',
    'old-deadline',
    'New messages do not reset the timeout, so it runs out: S3 suspects S1. Wrong: S1 is up.',
  ],
  ['tcp-connection', 'no-time-wait', 'S1 does not wait until old segments are gone.'],
])('%s/%s: %s', (protocol, path, sentence) => {
  expect(told(protocol, path)).toContainEqual(expect.stringContaining(sentence));
});
