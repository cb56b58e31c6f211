/** All output of `lightcone test` passes through here, so that a program's text cannot control the terminal. */
import { printable } from '../../../analysis/programs/printable.ts';
import { clearProgress } from '../stderr.ts';

export function printLines(lines: readonly string[], stream: NodeJS.WriteStream = process.stdout): void {
  clearProgress();
  stream.write(lines.map((line) => `${printable(line)}\n`).join(''));
}

export function note(text: string): void {
  printLines([`note: ${text}`], process.stderr);
}
