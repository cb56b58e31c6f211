/** Gallery runs as files: what stands at their head is not part of the scenario. */
import { expect, it } from 'vitest';
import { readRuns } from '../../../src/core/sim/define/runs.ts';

it('a run says where it opens, and with which figure', () => {
  const [run, plain] = readRuns({
    './runs/01-late.scenario': '# section: Logs\n# look: Here.\n# try: That.\n# at: 1.5s\n# view: logs\nraft seed=1\n',
    './runs/02-plain.scenario': 'raft seed=2\n',
  });
  expect(run).toMatchObject({ path: 'late', opensAt: 1_500_000, view: 'logs', text: 'raft seed=1' });
  expect(plain).not.toHaveProperty('view');
});

it('each try has the edit that stands below it', () => {
  const head =
    '# try: One: a.\n#   + @1s crash S1\n# at: 1s\n# try: Two: b.\n#   - raft\n#   + raft seed=2\n# claims: a b';
  const [run] = readRuns({ './runs/01-tried.scenario': `${head}\nraft\n` });
  expect(run).toMatchObject({ text: 'raft', claims: ['a', 'b'] });
  expect(run.tries).toEqual([
    { words: 'One: a.', edit: ['+ @1s crash S1'] },
    { words: 'Two: b.', edit: ['- raft', '+ raft seed=2'] },
  ]);
});
