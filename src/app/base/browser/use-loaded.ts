/** What a component loads when it is mounted. */
import { type RefObject, useEffectEvent, useLayoutEffect, useState } from 'react';

interface Loaded<Value> {
  /** undefined: it is still loading, or has failed. */
  readonly value?: Value;
  readonly failure?: { readonly cause: unknown };
}

interface LoadOptions {
  /** The loading waits until this element comes into view. */
  readonly box?: RefObject<Element | null>;
  /** Another one loads again. The earlier value stays meanwhile. */
  readonly input?: unknown;
}

export function useLoaded<Value>(load: () => Promise<Value>, { box, input }: LoadOptions = {}): Loaded<Value> {
  const [loaded, setLoaded] = useState<Loaded<Value>>({});
  const loadLatest = useEffectEvent(load);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` stands for what `load` reads
  useLayoutEffect(() => {
    let isCurrent = true;
    const start = () =>
      loadLatest().then(
        (value) => isCurrent && setLoaded({ value }),
        (cause) => isCurrent && setLoaded({ failure: { cause } }),
      );
    const stopWaiting = box?.current ? whenInView(box.current, start) : void start();
    return () => {
      isCurrent = false;
      stopWaiting?.();
    };
  }, [box, input]);
  return loaded;
}

function whenInView(element: Element, act: () => void): () => void {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    act();
  });
  observer.observe(element);
  return () => observer.disconnect();
}
