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
