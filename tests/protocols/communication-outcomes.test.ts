/** The key moments and outcomes of links, processes, calls and TCP's streams. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { keyMoment } from '../../src/story/moments/moments.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { galleryRun } from '../support/gallery-run.ts';

it.each([
  ['rpc/retried-with-key', 'The key is known', 'fine', 'exactly once'],
  ['rpc/retried-without-key', 'Booked twice', 'broken', 'paid twice'],
  ['rpc/broker-forgets', 'B1 crashes', 'broken', '5 confirmed payments are not in the ledger'],
  ['links/fair-loss', 'A duplicate', 'allowed', 'lost 19, duplicated 3'],
  ['links/forger-believed', 'A fake is accepted', 'allowed', 'accepted forged items'],
  ['links/forger-refused', 'A fake is refused', 'fine', 'none forged'],
  ['process-models/crash-recovery', 'Outcome', 'fine', 'kept the count of 19'],
  ['process-models/crash-stop', 'A retry', 'allowed', 'never comes back'],
  ['process-models/arbitrary', 'Outcome', 'allowed', 'false counts'],
  ['process-models/reply-before-writing', 'Outcome', 'broken', 'erased additions'],
  ['tcp-flow/slow-reader', 'S1 must stop', 'fine', 'all 120 bytes'],
  ['tcp-flow/no-probes', 'Outcome', 'broken', 'only 40 of 100 bytes'],
  ['tcp-reliability/fast-retransmit', 'Fast retransmit', 'fine', '1 retransmission'],
])('%s turns on “%s” and ends %s', (path, title, result, words) => {
  const run = galleryRun(path);
  expect(atOnce(keyMoment(run))?.title).toBe(title);
  expect(outcomeOf(run)).toMatchObject({ result, text: expect.stringContaining(words) });
});

it.each([
  ['rpc/retried-with-key', 200],
  ['links/reliable', 40],
  ['tcp-reliability/fast-retransmit', 60],
  ['skeleton/start-up', 1],
])('%s is undecided if it ends at %d ms', (path, ms) => {
  const { scenario, protocol } = galleryRun(path);
  expect(outcomeOf(runToEnd({ ...scenario, duration: ms * 1000 }, protocol))?.result).toBe('open');
});
