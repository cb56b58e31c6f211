/**
 * A gallery path keeps its run: `gallery.hashes` has the trace hash of every path (docs/dev/stored-formats.md).
 * `UPDATE_GOLDEN=1 npx vitest run tests/runs` adds new paths. It changes no line and removes none.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { published } from '../../src/protocols/catalog.ts';
import { hasStaged } from '../../src/core/sim/staging/written.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { galleryRun, runText, textOf } from '../support/gallery-run.ts';

const FILE = join(import.meta.dirname, 'gallery.hashes');
const lines = readFileSync(FILE, 'utf8').trim().split('\n');
const hashes = new Map(lines.map((line) => line.split(' ') as [string, string]));

const runs = published.flatMap(({ id, gallery }) =>
  gallery.map(({ path, formerly }) => ({
    name: `${id}/${path}`,
    paths: [path, formerly].filter((one) => one !== undefined).map((one) => `${id}/${one}`),
  })),
);

describe('the gallery', () => {
  it('has every path that it ever had', () => {
    const paths = new Set(runs.flatMap(({ paths }) => paths));
    expect([...hashes.keys()].filter((path) => !paths.has(path))).toEqual([]);
  });

  it.each(runs)('$name keeps its trace', ({ name, paths }) => {
    const run = galleryRun(name);
    const hash = traceHash(run.trace);
    for (const path of paths) {
      if (process.env.UPDATE_GOLDEN === '1' && !hashes.has(path)) add(path, hash);
      expect(hashes.has(path), `${path} is new: UPDATE_GOLDEN=1 npx vitest run tests/runs`).toBe(true);
      expect(hash, `${path} has another run: give a better run a new path`).toBe(hashes.get(path));
    }
    if (hasStaged(run.scenario)) expect(traceHash(runText(textOf(name)).trace), 'with its plain lines').toBe(hash);
  });
});

function add(path: string, hash: string): void {
  hashes.set(path, hash);
  const sorted = [...hashes].map((entry) => `${entry.join(' ')}\n`).sort();
  writeFileSync(FILE, sorted.join(''));
}
