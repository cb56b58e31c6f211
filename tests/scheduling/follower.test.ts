import { expect, it, vi } from 'vitest';
import { fakeFrames } from '../support/fake-frames.ts';

const frames = fakeFrames();

async function following(costMs: number) {
  const { createFollower, isPointerAhead } = await import('../../src/scheduling/follower.ts');
  const follow = vi.fn(() => frames.work(costMs));
  const follower = createFollower(follow);
  const move = (count: number) => {
    for (let frame = 0; frame < count; frame += 1) {
      follower.request();
      frames.next();
    }
  };
  return { ...follower, follow, move, isPointerAhead };
}

it.each([
  [5, 50],
  [100, 5],
  [1000, 3],
])('follows 100 frames of moves with work of %i ms %i times', async (costMs, calls) => {
  const { follow, move } = await following(costMs);
  move(100);
  expect(follow).toHaveBeenCalledTimes(calls);
});

it('catches up when the pointer rests, and then needs no frames', async () => {
  const { follow, move, isPointerAhead } = await following(200);
  move(5);
  expect(isPointerAhead()).toBe(true);
  frames.next(3);
  expect([follow.mock.calls.length, isPointerAhead()]).toEqual([2, false]);
  frames.next(4);
  expect(frames.requested()).toBe(0);
});

it('follows although timers do not run', async () => {
  const { follow, move } = await following(5);
  vi.spyOn(vi, 'advanceTimersByTime').mockReturnValue(vi);
  move(10);
  expect(follow).toHaveBeenCalledOnce();
});

it('drops a cancelled request', async () => {
  const { follow, request, cancel } = await following(5);
  request();
  cancel();
  frames.next(10);
  expect(follow).not.toHaveBeenCalled();
});
