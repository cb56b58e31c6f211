/** Both ends of a worker thread that answers one call at a time. */
import { once } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';

export interface Thread<Call, Answer> {
  ask(call: Call): Promise<Answer>;
  stop(): Promise<unknown>;
}

/**
 * Call it at the top level of the module at `url`, which each thread runs again. There, `prepare` gets the thread's job.
 * Returns the function that starts a thread. `name` tells apart the modules of one bundle. `buffersOf` names the parts
 * of a message that are moved and not copied.
 */
export function defineThread<Job, Call, Answer>(
  url: string,
  name: string,
  prepare: (job: Job) => Promise<(call: Call) => Answer | Promise<Answer>>,
  buffersOf: (message: Call | Answer) => ArrayBuffer[] = () => [],
): (job: Job) => Thread<Call, Answer> {
  // The library may also be imported in a worker of the user's own, which has no such job.
  if (workerData?.lightconeThread === name)
    void prepare(workerData.job).then((answerTo) =>
      parentPort?.on('message', async (call: Call) => {
        const answer = await answerTo(call);
        parentPort?.postMessage({ answer }, buffersOf(answer));
      }),
    );
  return (job) => {
    // The caller's Node options, such as --input-type, may not be valid for this file.
    const worker = new Worker(new URL(url), { workerData: { lightconeThread: name, job }, execArgv: [] });
    return {
      async ask(call) {
        worker.postMessage(call, buffersOf(call));
        const [{ answer }] = await once(worker, 'message');
        return answer;
      },
      stop: () => worker.terminate(),
    };
  };
}

/** Each thread takes the next call as soon as it has answered one. The threads are stopped afterwards. */
export async function shareAmong<Call, Answer>(
  threads: readonly Thread<Call, Answer>[],
  calls: IterableIterator<Call>,
  onAnswer: (answer: Answer, call: Call) => void,
): Promise<void> {
  try {
    await Promise.all(
      threads.map(async ({ ask }) => {
        for (const call of calls) onAnswer(await ask(call), call);
      }),
    );
  } finally {
    await Promise.all(threads.map(({ stop }) => stop()));
  }
}
