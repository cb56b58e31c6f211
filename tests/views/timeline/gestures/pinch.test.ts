import { expect, it } from 'vitest';
import { listenForPinch } from '../../../../src/views/timeline/gestures/pinch.ts';

function gesture(type: string, scale: number): Event {
  return Object.assign(new Event(type, { cancelable: true }), { scale, clientX: 120 });
}

it('follows a pinch on a trackpad as Safari tells it, by how much it grew since the last step, and keeps the page as it is', () => {
  const element = new EventTarget();
  const told: number[] = [];
  const listening = new AbortController();
  listenForPinch(element, listening.signal, (factor, { clientX }) => told.push(factor, clientX));
  const events = [gesture('gesturestart', 1), gesture('gesturechange', 1.5), gesture('gesturechange', 3)];
  for (const event of events) element.dispatchEvent(event);
  expect(told).toEqual([1.5, 120, 2, 120]);
  expect(events.every(({ defaultPrevented }) => defaultPrevented)).toBe(true);
  listening.abort();
  element.dispatchEvent(gesture('gesturechange', 4));
  expect(told).toHaveLength(4);
});
