import { useRef } from 'react';
import { useListener } from '../../../views/ui/use-listener.ts';
import styles from './presenter.module.css';

export function Pointer() {
  const ring = useRef<HTMLDivElement>(null);
  useListener('pointermove', ({ clientX, clientY, pointerType }: PointerEvent) => {
    const { current } = ring;
    if (current === null) return;
    current.style.visibility = pointerType === 'touch' ? 'hidden' : 'visible';
    current.style.transform = `translate(${clientX}px, ${clientY}px)`;
  });
  return <div ref={ring} className={styles.pointer} aria-hidden="true" />;
}
