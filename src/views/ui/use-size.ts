/** The size of an element as it is laid out. */
import { type RefObject, useCallback, useRef, useSyncExternalStore } from 'react';
import { whenLaidOut } from './laid-out.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** undefined until a frame has laid the element out: what needs the size is drawn in a task of its own (docs/adr/0027). */
export function useSize(ref: RefObject<HTMLElement | null>): Size | undefined {
  const size = useRef<Size>(undefined);
  const observe = useCallback(
    (onChange: () => void) => {
      const element = ref.current;
      if (element === null) return () => {};
      let timer: ReturnType<typeof setTimeout> | undefined;
      const stop = whenLaidOut(element, () => {
        const { clientWidth: width, clientHeight: height } = element;
        if (size.current?.width === width && size.current.height === height) return;
        size.current = { width, height };
        timer = setTimeout(onChange);
      });
      return () => {
        stop();
        clearTimeout(timer);
      };
    },
    [ref],
  );
  const look = () => size.current;
  return useSyncExternalStore(observe, look, look);
}
