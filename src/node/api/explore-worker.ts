/** Runs tries of a search, on this thread or another. Both sides are here: the other thread runs this file. */

import { breakingTries, type Lead } from '../../analysis/explore/breaking/tries.ts';
import { type Search, type Tries, triesOf } from '../../analysis/explore/search.ts';
import { present } from '../../core/base/assert.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { protocolOf } from '../../protocols/loading.ts';
import { loadMistakeRuns } from '../../protocols/mistake-runs.ts';
import { defineThread } from './thread.ts';

export interface ExploreWorker {
  /** The scenario of the try at this position, if it is a hit. */
  run(position: number): Promise<Scenario | undefined>;
  /** The same for the search for a breaking run. */
  lead(position: number, toBeat: Lead | undefined): Promise<Lead | undefined>;
  stop(): Promise<unknown>;
}

/** A protocol has functions and cannot be sent. The worker loads it again, for the scenario's text. */
interface Job extends Omit<Search, 'protocol'> {
  readonly text: string;
}

interface Call {
  readonly kind: 'run' | 'lead';
  readonly position: number;
  readonly toBeat?: Lead | undefined;
}

interface Answer {
  readonly scenario?: Scenario | undefined;
  readonly lead?: Lead | undefined;
}

const startThread = defineThread(import.meta.url, 'explore', async ({ text, ...search }: Job) => {
  await loadFor(text);
  const { run, lead } = onThisThread({
    ...search,
    protocol: present(protocolOf(search.base), 'protocol of the scenario'),
  });
  return async ({ kind, position, toBeat }: Call): Promise<Answer> =>
    kind === 'run' ? { scenario: await run(position) } : { lead: await lead(position, toBeat) };
});

export function createExploreWorker({ protocol, ...search }: Search): ExploreWorker {
  const { ask, stop } = startThread({ ...search, text: printText(search.base, protocol) });
  return {
    run: async (position) => (await ask({ kind: 'run', position })).scenario,
    lead: async (position, toBeat) => (await ask({ kind: 'lead', position, toBeat })).lead,
    stop,
  };
}

export function onThisThread(search: Search, isLate?: () => boolean): ExploreWorker {
  const { base: scenario, protocol } = search;
  let tries: Tries | undefined;
  let breaking: ReturnType<typeof breakingTries> | undefined;
  return {
    async run(position) {
      tries ??= triesOf(search, isLate);
      return tries(position)?.scenario;
    },
    async lead(position, toBeat) {
      breaking ??= breakingTries({ scenario, protocol, isLate, kept: await loadMistakeRuns(protocol) });
      return breaking(position, toBeat);
    },
    async stop() {},
  };
}
