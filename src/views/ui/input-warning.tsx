/** A warning about a typed text that is valid, but may not mean what its writer meant. */
import { TriangleAlert } from 'lucide-react';
import styles from './input-warning.module.css';

export function InputWarning({ text }: { readonly text: string | undefined }) {
  if (text === undefined) return null;
  return (
    <span className={styles.warning} lang="en">
      <TriangleAlert size={14} aria-hidden="true" />
      {text}
    </span>
  );
}
