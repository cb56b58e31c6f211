/** Maps a term, epoch or ballot number to a colour that is the same in every view. */
import styles from './epoch-colour.module.css';

/** The palette size. Higher epochs wrap around. */
export const EPOCH_COLOURS = 8;

export function epochIndex(epoch: number): number {
  const index = Math.trunc(epoch) % EPOCH_COLOURS;
  return index < 0 ? index + EPOCH_COLOURS : index;
}

/** A CSS class that sets `--epoch` and `--epoch-soft`. */
export function epochClass(epoch: number): string {
  return styles[`epoch${epochIndex(epoch)}`] ?? '';
}
