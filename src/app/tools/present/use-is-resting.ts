import { useEffect, useState } from 'react';

const REST_MS = 4000;

/** Whether no pointer has moved or pressed for a while. Keys do not count, because a clicker sends them. */
export function useIsResting(): boolean {
  const [isResting, setResting] = useState(false);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const wake = () => {
      setResting(false);
      clearTimeout(timer);
      timer = setTimeout(() => setResting(true), REST_MS);
    };
    wake();
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerdown'])
      addEventListener(type, wake, { signal: listening.signal, capture: true });
    return () => {
      listening.abort();
      clearTimeout(timer);
    };
  }, []);
  return isResting;
}
