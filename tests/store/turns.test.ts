import { afterEach, expect, it, vi } from 'vitest';
import { createTurns } from '../../src/store/turns.ts';

afterEach(() => void vi.useRealTimers());

it('draws each part once and later, also after one has thrown', () => {
  vi.useFakeTimers();
  const turns = createTurns((change) => change());
  const part = vi.fn();
  turns.ask(() => {
    throw new Error('broken');
  });
  turns.ask(part);
  turns.ask(part);
  expect(part).not.toHaveBeenCalled();
  expect(() => vi.runAllTimers()).toThrow('broken');
  vi.runAllTimers();
  expect(part).toHaveBeenCalledOnce();
});

it('leaves a frame before and after each part that is new', () => {
  vi.useFakeTimers();
  const turns = createTurns((change) => change());
  const start = performance.now();
  const times: number[] = [];
  const part = () => () => void times.push(performance.now() - start);
  turns.appear(part());
  turns.appear(part());
  turns.ask(part());
  turns.ask(part());
  vi.runAllTimers();
  expect(times).toEqual([16, 32, 48, 48]);
});

it('says that the page is opening until its last new part is there', () => {
  vi.useFakeTimers();
  const turns = createTurns((change) => change());
  turns.ask(() => {});
  expect(turns.isOpening()).toBe(false);
  turns.appear(() => {});
  turns.appear(() => {});
  vi.advanceTimersToNextTimer();
  expect(turns.isOpening()).toBe(true);
  vi.runAllTimers();
  expect(turns.isOpening()).toBe(false);
});
