/** The size of an element as it is laid out. */
import { createContext, type RefObject, useContext, useEffect, useState } from 'react';
import type { Size } from '../../core/base/geometry.ts';
import { whenLaidOut } from './laid-out.ts';

/** The size to assume where nothing is laid out, as when a view is rendered to text. */
export const AssumedSize = createContext<Size | undefined>(undefined);

/** undefined until a frame has laid the element out. */
export function useSize(ref: RefObject<HTMLElement | null>): Size | undefined {
  const [size, setSize] = useState(useContext(AssumedSize));
  useEffect(() => {
    const element = ref.current;
    if (element === null) return;
    return whenLaidOut(element, () => {
      const { clientWidth: width, clientHeight: height } = element;
      setSize((last) => (last?.width === width && last.height === height ? last : { width, height }));
    });
  }, [ref]);
  return size;
}
