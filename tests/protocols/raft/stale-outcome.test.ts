/** A stale read that breaks no promise is still a harm. */
import { expect, it } from 'vitest';
import { raft } from '../../../src/protocols/raft/index.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

it.each([
  ['lease', 'The clocks drift more than the lease allows for'],
  ['leader-local', 'With reads=leader-local, a server answers without asking a majority'],
])('a stale read by %s does not end green', (reads, why) => {
  const text = raft.gallery
    .find(({ path }) => path === 'leader-lease')
    .text.replaceAll('reads=lease', `reads=${reads}`);
  const outcome = outcomeOf(runText(`${text}\n@3s drift S4 ppm=-900000\n@3s..5.5s cut S4-S5`));
  expect(outcome).toMatchObject({
    result: 'allowed',
    text: expect.stringContaining(`C2 read an outdated value of x. ${why}`),
  });
});
