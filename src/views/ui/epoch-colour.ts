/** Gives a term, epoch or ballot number the colour that it has in the pictures. */
import { hueOf } from '../../draw/colors.ts';
import styles from './epoch-colour.module.css';

/** A CSS class that sets `--epoch` and `--epoch-soft`. */
export function epochClass(epoch: number): string {
  return styles[hueOf(Math.abs(Math.trunc(epoch))).replace('-', '')] ?? '';
}
