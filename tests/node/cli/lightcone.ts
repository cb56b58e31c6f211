import { resolve } from 'node:path';
import { runProgram } from '../../support/run-program.ts';

export const COMMAND = resolve(import.meta.dirname, '../../../scripts/lightcone.mjs');

/** Runs the command of this checkout. `input` is its standard input. */
export function lightcone(args: readonly string[], input: string | Buffer = '') {
  return runProgram(process.execPath, [COMMAND, ...args], { input });
}
