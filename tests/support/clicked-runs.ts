/** The edited runs that the laws look at: for each protocol, a seeded series of gallery runs with one to three clicks. */
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { galleryRun } from './gallery-run.ts';
import { CLICK_COUNTS, picker, withClicks } from './random-clicks.ts';

interface Click {
  readonly before: Simulation;
  readonly run: Simulation;
}

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
/** Every law asks for the first two of a series. Few ask for more, and keeping those too would fill the heap. */
const KEPT = 2;

const kept = new Map<string, Click>();

/** `number` counts from 0. The laws share a run, with its moments and its outcome, so they only read it. */
export function clickedRun(id: string, number: number): Simulation {
  return lastClick(id, number).run;
}

/** The same run, and the run before its last click. */
export function lastClick(id: string, number: number): Click {
  const name = `${id}/${number}`;
  const click = kept.get(name) ?? drawClick(id, name);
  if (number < KEPT) kept.set(name, click);
  return click;
}

function drawClick(id: string, name: string): Click {
  const pick = picker(SEED, name);
  const opened = galleryRun(`${id}/${pick(catalog(id).gallery).path}`);
  const before = withClicks(opened, pick, pick(CLICK_COUNTS) - 1);
  return { before, run: withClicks(before, pick, 1) };
}
