/** Runs for tests: from a scenario text, or from the gallery by `protocol/path`. */

import { present } from '../../src/core/base/assert.ts';
import { textWithRolesAndConditions } from '../../src/core/sim/define/runs.ts';
import { runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import type { GalleryRun } from '../../src/core/sim/protocol/presentation.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { scenarioOf } from '../laws/run.ts';

type Change = readonly [before: string, after: string];

const runs = new Map<string, Simulation>();

export function runText(text: string): Simulation {
  const { scenario, protocol } = scenarioOf(text);
  return runToEnd(scenario, protocol);
}

/** The functions below for one protocol: they take the path alone. */
export function galleryOf(id: string) {
  return {
    textOf: (path: string) => textOf(`${id}/${path}`),
    run: (path: string) => galleryRun(`${id}/${path}`),
    edited: (path: string, ...changes: readonly Change[]) => edited(`${id}/${path}`, ...changes),
    mended: (path: string) => mended(`${id}/${path}`),
  };
}

/** A run of the gallery by `protocol/path`, as the page opens it. It is computed once: tests only read it. */
export function galleryRun(name: string): Simulation {
  const known = runs.get(name) ?? runText(textWithRolesAndConditions(present(findGalleryRun(name), `run ${name}`)));
  runs.set(name, known);
  return known;
}

/** The run with each text replaced by the one after it. */
export function edited(name: string, ...changes: readonly Change[]): Simulation {
  const text = changes.reduce((now, [before, after]) => {
    if (!now.includes(before)) throw new Error(`${name} has no ${before}`);
    return now.replace(before, after);
  }, textOf(name));
  return runText(text);
}

/** The same run without its first flaw; throws if it has none. */
export function mended(name: string): Simulation {
  const [flaw] = scenarioOf(textOf(name)).scenario.flaws;
  return edited(name, [`\nbreak ${flaw}`, '']);
}

export function textOf(name: string): string {
  const text = findText(name);
  if (text === undefined) throw new Error(`no run ${name}`);
  return text;
}

export function findText(name: string): string | undefined {
  return findGalleryRun(name)?.text;
}

export function findGalleryRun(name: string): GalleryRun | undefined {
  const [id = '', path] = name.split('/');
  return catalog(id)?.gallery.find((run) => run.path === path);
}
