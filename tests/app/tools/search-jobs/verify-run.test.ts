/** The workers of a search through every order, and when they end. */
import { expose } from 'comlink';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { openState, startVerify, useVerify } from '../../../../src/app/tools/search-jobs/verify-run.ts';
import { FakeWorker } from '../../../support/fake-worker.ts';

const never = () => new Promise(() => {});

/** A search on two workers that answer with `api`. */
function start(api: object = {}) {
  const workers: FakeWorker[] = [];
  class VerifyWorker extends FakeWorker {
    constructor() {
      super();
      expose({ verify: never, help: never, ...api }, this.inside);
      workers.push(this);
    }
  }
  vi.stubGlobal('Worker', VerifyWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  const limits = { timeouts: 1, crashes: 0, duplicates: 0, losses: 0, depth: 10, states: 10 };
  const ended = startVerify({ text: 'raft', claim: undefined, limits, isGrowing: false, seconds: 1 });
  return { workers, ended, running: () => workers.map(({ isRunning }) => isRunning) };
}

afterEach(() => vi.unstubAllGlobals());

describe('a search through every order', () => {
  it('ends its workers when it is stopped', async () => {
    const { ended, running } = start();
    useVerify.stop();
    await ended;
    expect(running()).toEqual([false, false]);
    expect(useVerify.getState().status).toBe('stopped');
  });

  it('goes on opening its states when it is over until the next search', async () => {
    const { ended, running } = start({
      verify: () => ({}),
      runToState: (state: number) => ({ text: 'raft', at: state }),
    });
    await ended;
    useVerify.stop();
    const open = vi.fn();
    await openState(3, open);
    expect(running()).toEqual([true, false]);
    expect(open).toHaveBeenCalledWith('raft', 3);
    start();
    expect(running()).toEqual([false, false]);
  });

  it('fails if a helper does not start', async () => {
    vi.stubGlobal('dispatchEvent', () => {});
    const { ended, running, workers } = start();
    workers[1]?.dispatchEvent(new Event('error'));
    await ended;
    expect(running()).toEqual([false, false]);
    expect(useVerify.getState().status).toBe('failed');
  });

  it('ends as a whole where one worker fails, and says why', async () => {
    const { ended, running } = start({ help: () => Promise.reject(new Error('out of memory')) });
    await ended;
    expect(running()).toEqual([false, false]);
    expect(useVerify.getState()).toMatchObject({ status: 'failed', error: 'out of memory' });
  });
});
