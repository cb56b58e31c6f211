/** A semantic colour. The app defines the CSS variables for each. */
import styles from './tone.module.css';

export type Tone = 'following' | 'seeking' | 'leading' | 'neutral';

/** A CSS class that sets `--tone`, `--tone-soft` and `--tone-text`. */
export function toneClass(tone: Tone): string {
  return styles[tone] ?? '';
}
