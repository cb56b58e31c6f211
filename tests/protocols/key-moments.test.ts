/** The key moment of a gallery run shows what its title says. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { chosenValues } from '../../src/protocols/consensus/story/chosen.ts';
import { keyMoment } from '../../src/story/moments/moments.ts';
import { withNames } from '../../src/story/names.ts';
import { galleryRun } from '../support/gallery-run.ts';

it.each([
  ['smr/cut-off', 'S3 is 4 entries behind'],
  ['smr/sequencer-down', 'the sequencer, is down'],
  ['tcp-connection/handshake', 'The connection is open'],
  ['tcp-connection/last-ack-lost', 'S1 is still in TIME-WAIT'],
  ['tcp-connection/half-open', 'S1 forgot the connection in a crash'],
  ['quorum/too-small', 'they need not overlap'],
  ['quorum/sloppy', 'A stand-in counted in place of a replica'],
  ['quorum/overwrite-newer', 'S2 is in both quorums, but let a late, older write replace v2'],
  ['quorum/forget-values', 'S2 is in both quorums, but lost v2 in a crash'],
  ['dns/two-resolvers', 'R1 has sent C1 the new 10.0.0.2, but R2'],
  ['dns/slow-clock', 'on a slow clock'],
  ['links/no-retransmission', 'Item 1 is lost'],
  ['tcp-connection/close', 'Each direction has its own FIN'],
  ['tcp-connection/simultaneous-open', 'become one connection'],
  ['consensus/minority', 'in touch with only 2 of 5'],
  ['gossip/push', '4 rounds after all the others'],
])('%s: %s', (name, words) => {
  expect(atOnce(keyMoment(galleryRun(name)))?.text).toContain(words);
});

it('consensus/kept-undecided chooses no value during the early timeouts', () => {
  const { trace, scenario } = galleryRun('consensus/kept-undecided');
  expect(chosenValues({ scenario, trace: trace.prefix(trace.countAt(715_000)) })).toEqual([]);
});

it('names a request in words', () => {
  expect(withNames(galleryRun('smr/same-log'), 'S1/S2 apply C2/1.')).toBe(
    'Replica 1/Replica 2 apply request 1 of Client 2.',
  );
});
