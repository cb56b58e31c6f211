import { useEffect, useEffectEvent } from 'react';

/** Listens on the window while the component is mounted, and has a `listener`. */
export function useListener<Type extends keyof WindowEventMap>(
  type: Type,
  listener: ((event: WindowEventMap[Type]) => void) | false,
  { capture = false } = {},
): void {
  const onEvent = useEffectEvent((event: WindowEventMap[Type]) => {
    if (listener) listener(event);
  });
  const isOn = listener !== false;
  useEffect(() => {
    if (!isOn) return;
    const listen = (event: WindowEventMap[Type]) => onEvent(event);
    addEventListener(type, listen, capture);
    return () => removeEventListener(type, listen, capture);
  }, [type, isOn, capture]);
}
