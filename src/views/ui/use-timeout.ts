import { useEffect, useEffectEvent } from 'react';

/** Calls `act` after `ms`; false: not at all. A change of `ms` or of one of the `inputs` starts the wait again. */
export function useTimeout(ms: number | false, act: () => void, inputs: readonly unknown[] = []): void {
  const onTime = useEffectEvent(act);
  useEffect(() => {
    if (ms === false) return;
    const timer = setTimeout(() => onTime(), ms);
    return () => clearTimeout(timer);
  }, [ms, ...inputs]);
}
