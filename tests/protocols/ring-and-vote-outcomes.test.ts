import { expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { galleryRun } from '../support/gallery-run.ts';

const crash = (process: string, at: number) => ({ faults: [{ kind: 'crash', at, process }] });

it.each([
  ['chord/lookup', {}, 'fine', 'N56, the owner of key 54, in 2 hops'],
  ['chord/lookup', { duration: 150_000 }, 'open', 'The lookup got no answer'],
  ['chord/two-rings', {}, 'allowed', 'broken in two'],
  ['consistent-hashing/hash-mod-n', {}, 'allowed', '9 keys'],
  ['consistent-hashing/add-a-server', crash('S1', 1000), 'allowed', 'of all hashes are out of service'],
  ['consistent-hashing/serve-while-moving', {}, 'broken', 'fox=new is lost'],
  ['mutex/lamport', {}, 'fine', '12 messages for 2 turns'],
  ['mutex/lamport', { duration: 20_000 }, 'open', 'S1 and S2 still wait'],
  ['mutex/one-crash', {}, 'allowed', 'S1 and S3 still wait'],
  ['quorum-membership/one-opinion', {}, 'fine', 'Nobody was declared dead'],
  ['quorum-membership/trust-yourself', {}, 'broken', 'S3 went on working'],
  ['byzantine-generals/three-do-not-decide', {}, 'allowed', 'S1 attacks, but S2 retreats'],
  ['byzantine-generals/three-with-signatures', {}, 'fine', 'All loyal generals attack'],
])('%s with %j ends as %s', (path, changes, result, words) => {
  const { scenario, protocol } = galleryRun(path);
  const outcome = outcomeOf(runToEnd({ ...scenario, ...changes }, protocol));
  expect(outcome).toMatchObject({ result, text: expect.stringContaining(words) });
});
