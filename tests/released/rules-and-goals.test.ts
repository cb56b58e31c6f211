/** efd0287b wrote these: a run with changed rules and one with a goal, each as a file, a link and an export. */
import { afterAll, describe, expect, it, vi } from 'vitest';
import { simulate } from '../../src/node/api/index.ts';
import { openPage } from '../support/open-page.ts';
import { released } from './released.ts';

const file = (name: string) => released(`efd0287b/${name}`);

afterAll(() => void vi.unstubAllGlobals());

describe.each(
  file('hashes.txt')
    .trim()
    .split('\n')
    .map((line) => line.split(' ')),
)('the run with a %s', (name, ...fields) => {
  const { hash, reached } = JSON.parse(`{${fields}}`);

  it('has the same trace and result as a file', async () => {
    const result = await simulate(file(`${name}.scenario`));
    expect([result.hash, result.situations?.[0].reached]).toEqual([hash, reached]);
  });

  it('opens from its link and from an export', async () => {
    const page = await openPage();
    const { importFiles } = await import('../../src/app/pages/your-runs/yours-page.tsx');
    const { runs } = JSON.parse(file('lightcone-runs.json'));
    await importFiles([new File([file('lightcone-runs.json')], 'runs.json')]);
    expect(await (await import('../../src/app/document/saving/runs-database.ts')).allRuns()).toEqual(runs);
    const { id } = runs.find(({ title }) => title === `With a ${name}`);
    for (const address of [file(`${name}.link`).trim(), `#/yours/${id}`]) {
      await page.visit('#v1/vector');
      expect(await page.visit(address)).toBe('workbench');
      expect(page.outcome().hash).toBe(hash);
    }
  });
});
