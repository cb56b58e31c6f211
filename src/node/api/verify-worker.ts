/** A worker thread that expands its share of each level of a search. Both sides are here: the thread runs this file. */
import { once } from 'node:events';
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import type { Order } from '../../analysis/verify/search.ts';
import type { Task } from '../../analysis/verify/task.ts';
import { type Helper, helperFor } from '../../analysis/verify/together.ts';
import { present } from '../../core/base/assert.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { protocolOf } from '../../protocols/loading.ts';

interface VerifyWorker {
  readonly expand: Helper;
  stop(): Promise<unknown>;
}

/** A protocol has functions and cannot be sent. The worker loads it again, for the scenario's text. */
interface Job extends Omit<Task, 'protocol'> {
  readonly text: string;
}

// The library may also be imported in a worker of the user's own, which has no such job.
if (parentPort !== null && workerData?.lightconeVerifyJob !== undefined)
  void serve(workerData.lightconeVerifyJob, parentPort);

/** The thread starts with its first request: some searches never use their workers. */
export function createVerifyWorker({ protocol, ...task }: Task): VerifyWorker {
  const job: Job = { ...task, text: printText(task.scenario, protocol) };
  let worker: Worker | undefined;
  return {
    expand(order) {
      // The caller's Node options, such as --input-type, may not be valid for this file.
      worker ??= new Worker(new URL(import.meta.url), { workerData: { lightconeVerifyJob: job }, execArgv: [] });
      worker.postMessage(order, order instanceof Int32Array ? [order.buffer] : []);
      const part = once(worker, 'message').then(([answer]) => answer);
      // The search may end without awaiting this answer. A failure must not then end the caller's process.
      part.catch(() => {});
      return part;
    },
    stop: async () => worker?.terminate(),
  };
}

async function serve({ text, ...task }: Job, port: MessagePort): Promise<void> {
  await loadFor(text);
  const expand = helperFor({ ...task, protocol: present(protocolOf(task.scenario), 'protocol of the scenario') });
  port.on('message', (order: Order) => {
    const part = expand(order);
    port.postMessage(part, [part.offers.buffer]);
  });
}
