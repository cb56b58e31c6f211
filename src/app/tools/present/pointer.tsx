import { useEffect, useRef } from 'react';
import styles from './presenter.module.css';

export function Pointer() {
  const ring = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const follow = ({ clientX, clientY, pointerType }: PointerEvent) => {
      const { current } = ring;
      if (current === null) return;
      current.style.visibility = pointerType === 'touch' ? 'hidden' : 'visible';
      current.style.transform = `translate(${clientX}px, ${clientY}px)`;
    };
    addEventListener('pointermove', follow);
    return () => removeEventListener('pointermove', follow);
  }, []);
  return <div ref={ring} className={styles.pointer} aria-hidden="true" />;
}
