/** The parts that any protocol needs, and those that a published one keeps (docs/dev/laws.md). */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synonymKeys } from '../../src/protocols/synonyms.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { brokenClaims } from '../support/run-queries.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';
import { BROKEN_CLAIM } from './run.ts';

const goldenRuns = readdirSync(join(import.meta.dirname, '../runs')).filter((name) => name.endsWith('.scenario'));

const unmet = (demands: Record<string, unknown>) => Object.keys(demands).filter((advice) => !demands[advice]);

it.each(protocols)(
  '$id has a summary, a claim, and runs that are safe without flaws',
  ({ id, summary, monitors, gallery }) => {
    const demands = {
      'give defineProtocol a `summary`': summary,
      'give defineProtocol a claim, in `always` or `atEnd`': monitors.length,
      'add runs/01-NAME.scenario': gallery.length,
    };
    expect(unmet(demands)).toEqual([]);
    for (const { path } of gallery) {
      const run = galleryRun(`${id}/${path}`);
      expect(run.scenario.title, `add a line title "…" to the run ${path}`).not.toBe('');
      if (run.scenario.flaws.length === 0) expect(brokenClaims(run), `${path}: ${BROKEN_CLAIM}`).toEqual([]);
    }
  },
);

it.each(protocols.filter(isPublished))(
  '$id has the parts of a published protocol',
  ({ id, tell, scene, figures, gallery }) => {
    const untried = gallery.filter(({ tries }) => tries.length === 0).map(({ path }) => path);
    const demands = {
      'give defineProtocol a `tell` (docs/dev/protocol-parts.md)': tell,
      'give defineProtocol a `scene` (docs/dev/drawing-a-protocol.md)': scene ?? figures,
      [`add a "# try:" to the runs ${untried} (docs/dev/runs-and-topics.md)`]: untried.length === 0,
      [`add ${id}.topic to its folder (docs/dev/runs-and-topics.md)`]: topicFiles.has(id),
      [`add a line "${id}: WORDS" to synonyms.txt in its folder`]: synonymKeys.includes(id),
      [`add tests/runs/${id}-first.scenario (docs/dev/laws.md)`]: goldenRuns.some((name) => name.startsWith(`${id}-`)),
    };
    expect(unmet(demands)).toEqual([]);
  },
);
