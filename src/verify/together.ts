/** A search to its end, on one worker or on many that share each level. */
import type { Scenario } from '../sim/scenario.ts';
import { Expander, type Part } from './expander.ts';
import type { Counterexample } from './path.ts';
import { Search } from './search.ts';
import type { Task } from './task.ts';
import { toScenario } from './to-scenario.ts';

/** Another worker, which answers with `partOf` of an expander of its own. */
export type Helper = (grants: Int32Array<ArrayBuffer> | undefined) => Promise<Part>;

export interface Host {
  /** ms until the search must end. */
  timeLeft(): number;
  wait(ms: number): Promise<undefined>;
  onProgress(search: Search): void;
}

export interface Outcome {
  readonly search: Search;
  /** A shortest violation, and the scenario that shows it. */
  readonly found: (Counterexample & { readonly shown: Scenario }) | undefined;
  /** Violations for which no scenario was found. */
  readonly unplaced: number;
}

/** States between two looks at the clock. */
const SLICE = 500;

export async function searchAll(task: Task, others: readonly Helper[], host: Host): Promise<Outcome> {
  const { scenario, protocol, claim, limits } = task;
  // Claims of code find out on the way what they read, each worker for itself: there one looks at everything.
  const helpers = protocol.monitors.some(({ untimed }) => untimed !== undefined) ? [] : others;
  const search = new Search(scenario, protocol, claim, limits, { workers: helpers.length + 1 });
  let parts = helpers.map((help) => help(undefined));
  for (let unplaced = 0; ; ) {
    if (search.isWaiting) {
      const joined = await Promise.race([Promise.all(parts), host.wait(Math.max(host.timeLeft(), 0))]);
      const grants = joined && search.endLevel(joined);
      if (grants !== undefined && search.progress.status === 'running')
        parts = helpers.map((help, index) => help(grants[index]));
    }
    const isOver = search.progress.status !== 'running' || host.timeLeft() <= 0;
    const found = isOver ? search.unfinished() : search.advance(SLICE);
    host.onProgress(search);
    const shown = found && toScenario(scenario, protocol, search.system, found);
    if (found !== undefined && shown !== undefined) return { search, found: { ...found, shown }, unplaced };
    if (found !== undefined) unplaced += 1;
    else if (isOver) return { search, found, unplaced };
  }
}

/** The other side of a `Helper`. */
export function helperFor({ scenario, protocol, claim, limits }: Task): (grants: Int32Array | undefined) => Part {
  const expander = new Expander(scenario, protocol, claim, limits);
  return (grants) => expander.partOf(grants);
}
