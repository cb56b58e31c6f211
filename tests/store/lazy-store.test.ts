import { expect, it, vi } from 'vitest';
import { createLazyStore } from '../../src/store/lazy-store.ts';

const first = () => ({ count: 1, name: 'first' });

it('makes its state once, for the first who looks', () => {
  const make = vi.fn(first);
  const store = createLazyStore(make);
  expect(make).not.toHaveBeenCalled();
  expect(store.getState()).toBe(store.getState());
  expect(make).toHaveBeenCalledOnce();
});

it('makes none where a whole one is set before', () => {
  const make = vi.fn(first);
  const store = createLazyStore(make);
  store.setState({ count: 5, name: 'other' }, true);
  expect(store.getState()).toEqual({ count: 5, name: 'other' });
  expect(make).not.toHaveBeenCalled();
});

it('changes the first state, and tells listeners what was there before', () => {
  const store = createLazyStore(first);
  const told: unknown[] = [];
  store.subscribe((now, before) => told.push([before.count, now.count]));
  store.setState(({ count }) => ({ count: count + 1 }));
  expect(store.getState()).toEqual({ count: 2, name: 'first' });
  expect(told).toEqual([[1, 2]]);
});

it('changes a part of the first state before anybody looked', () => {
  const store = createLazyStore(first);
  store.setState({ count: 7 });
  expect(store.getState()).toEqual({ count: 7, name: 'first' });
});
