/** A zoom keeps the place under the pointer, however many zooms came before it. */
import { afterEach, expect, it, vi } from 'vitest';
import { listenForZoom } from '../../../../src/views/timeline/gestures/zoom.ts';

afterEach(() => void vi.unstubAllGlobals());

function wheel(element: EventTarget, clientX: number): void {
  element.dispatchEvent(
    Object.assign(new Event('wheel'), { clientX, clientY: 0, deltaX: 0, deltaY: -2000, deltaMode: 0 }),
  );
}

function pinch(element: EventTarget, middle: number): void {
  for (const [type, reach] of Object.entries({ touchstart: 10, touchmove: 160, touchend: 160 })) {
    const touches = [-1, 1].map((side) => ({ identifier: side, clientX: middle + side * reach, clientY: 0 }));
    element.dispatchEvent(Object.assign(new Event(type), { touches, changedTouches: touches }));
  }
}

it.each([
  ['the wheel', wheel],
  ['two fingers', pinch],
])('zooms by %s to the right place 30 times', (_, gesture) => {
  vi.stubGlobal('SVGElement', class {});
  const box = { clientLeft: 0, clientTop: 0, clientWidth: 1000, clientHeight: 400, style: { setProperty() {} } };
  const element = Object.assign(new EventTarget(), box, { getBoundingClientRect: () => ({ left: 20, top: 0 }) });
  const onChange = vi.fn();
  listenForZoom(element, new AbortController().signal, { isFree: () => true, onChange });
  for (let round = 0; round < 30; round += 1) {
    const place = 200 + 17 * round;
    gesture(element, place);
    const [factor, shift] = onChange.mock.lastCall;
    expect(factor, `round ${round}`).toBeCloseTo(16);
    expect(shift / (1 - factor), `round ${round}`).toBeCloseTo(place);
  }
});
