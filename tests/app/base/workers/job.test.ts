import { describe, expect, it } from 'vitest';
import { createJob } from '../../../../src/app/base/workers/job.ts';
import { WorkerError } from '../../../../src/scheduling/worker.ts';

/** Starts work that the test drives. */
function start(job = createJob({ count: 0 }), from = {}) {
  const work = {};
  const ended = job.start(
    (signal, report) => new Promise((resolve, reject) => Object.assign(work, { signal, report, resolve, reject })),
    from,
  );
  return { job, ended, ...work };
}

describe('a job', () => {
  it('shows its progress, and ends its workers when it is done', async () => {
    const { job, report, resolve, ended, signal } = start();
    report({ count: 1 });
    expect([job.getState(), signal.aborted]).toEqual([{ status: 'running', count: 1, error: '' }, false]);
    resolve();
    await ended;
    expect(signal.aborted).toBe(true);
    job.stop();
    expect(job.getState()).toEqual({ status: 'done', count: 1, error: '' });
  });

  it('says why it has failed, until it is started again', async () => {
    const { job, reject, ended, signal } = start(undefined, { count: 2 });
    reject(new WorkerError());
    await ended;
    expect(signal.aborted).toBe(true);
    expect(job.getState()).toEqual({ status: 'failed', count: 2, error: 'the background worker could not start' });
    start(job, job.getState());
    expect(job.getState()).toEqual({ status: 'running', count: 2, error: '' });
  });

  it.each([
    ['a stop', (job) => job.stop(), { status: 'stopped', count: 1, found: 'a' }],
    ['a reset', (job) => job.reset(), { status: 'idle', count: 0 }],
    ['a new start', (job) => start(job), { status: 'running', count: 0 }],
  ])('is cancelled by %s, and drops what comes later', async (_, cancel, state) => {
    for (const end of ['resolve', 'reject']) {
      const work = start();
      work.report({ count: 1, found: 'a' });
      cancel(work.job);
      expect(work.signal.aborted).toBe(true);
      work.report({ count: 2 });
      work[end]();
      await work.ended;
      expect(work.job.getState()).toEqual({ ...state, error: '' });
    }
  });
});
