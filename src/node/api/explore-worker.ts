/** Runs tries of a search, on this thread or another. Both sides are here: the other thread runs this file. */
import { once } from 'node:events';
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import { breakingTries, type Lead } from '../../analysis/explore/breaking/tries.ts';
import { type Search, type Tries, triesOf } from '../../analysis/explore/search.ts';
import { present } from '../../core/base/assert.ts';
import { printText } from '../../core/scenario/print.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { protocolOf } from '../../protocols/loading.ts';
import { loadMistakeRuns } from '../../protocols/mistake-runs.ts';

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

// The library may also be imported in a worker of the user's own, which has no such job.
if (parentPort !== null && workerData?.lightconeExploreJob !== undefined)
  void serve(workerData.lightconeExploreJob, parentPort);

export function createExploreWorker({ protocol, ...search }: Search): ExploreWorker {
  const job: Job = { ...search, text: printText(search.base, protocol) };
  // The caller's Node options, such as --input-type, may not be valid for this file.
  const worker = new Worker(new URL(import.meta.url), { workerData: { lightconeExploreJob: job }, execArgv: [] });
  const ask = async (call: Call) => {
    worker.postMessage(call);
    const [{ answer }] = await once(worker, 'message');
    return answer;
  };
  return {
    run: (position) => ask({ kind: 'run', position }),
    lead: (position, toBeat) => ask({ kind: 'lead', position, toBeat }),
    stop: () => worker.terminate(),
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

async function serve({ text, ...search }: Job, port: MessagePort): Promise<void> {
  await loadFor(text);
  const worker = onThisThread({ ...search, protocol: present(protocolOf(search.base), 'protocol of the scenario') });
  port.on('message', async ({ kind, position, toBeat }: Call) =>
    port.postMessage({ answer: await worker[kind](position, toBeat) }),
  );
}
