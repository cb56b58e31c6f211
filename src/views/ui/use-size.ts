/** The size of an element as it is laid out. */
import { createContext, type RefObject, useContext, useLayoutEffect, useState } from 'react';
import type { Size } from '../../core/base/geometry.ts';
import { whenLaidOut } from './laid-out.ts';

/** The size to assume where nothing is laid out, as when a view is rendered to text. */
export const AssumedSize = createContext<Size | undefined>(undefined);

/** undefined in the first render. The second follows before the paint, so no frame shows an empty box. */
export function useSize(ref: RefObject<HTMLElement | null>): Size | undefined {
  const [size, setSize] = useState(useContext(AssumedSize));
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element;
      setSize((last) => (last?.width === width && last.height === height ? last : { width, height }));
    };
    if (element.clientWidth > 0) measure();
    return whenLaidOut(element, measure);
  }, [ref]);
  return size;
}
