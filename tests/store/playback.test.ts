import { afterEach, expect, it, vi } from 'vitest';
import { raft } from '../../src/protocols/raft/index.ts';
import { parseScenario } from '../../src/scenario/text.ts';
import { runPlayback } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session.ts';

afterEach(() => vi.useRealTimers().unstubAllGlobals());

it('computes between frames, more where frames are rare, and never so much that the page stands still', () => {
  const scenario = parseScenario('raft duration=60s', () => raft);
  if (!scenario.ok) throw new Error('the scenario does not parse');
  const session = createSession(scenario.value, raft);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const compute = vi.spyOn(session, 'compute').mockReturnValue();
  const stop = runPlayback(session);
  for (const [before, now] of [0, 16, 76, 2000].entries()) {
    frames.shift()?.(now);
    expect(compute).toHaveBeenCalledTimes(before);
    vi.runAllTimers();
  }
  stop();
  expect(compute.mock.calls.map(([, ms]) => ms)).toEqual([5, 5, 15, 25]);
});
