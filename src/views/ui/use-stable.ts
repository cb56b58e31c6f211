import { useRef, useState } from 'react';

/** Callbacks that keep their identity and call the latest ones, so that memoized components do not render again. */
export function useStable<Callbacks extends Record<keyof Callbacks, (...args: never[]) => unknown>>(
  callbacks: Callbacks,
): Callbacks {
  const latest = useRef(callbacks);
  latest.current = callbacks;
  const [stable] = useState(() => {
    const forwarded = (name: string) => [name, (...args: never[]) => latest.current[name as keyof Callbacks](...args)];
    // `Object.keys` and `fromEntries` lose the types of the keys.
    return Object.fromEntries(Object.keys(callbacks).map(forwarded)) as Callbacks;
  });
  return stable;
}
