/** Runs a program on the virtual clock by the flags that a user types. */

import type { RunOptions } from '../../../src/analysis/programs/cluster.ts';
import type { StartProgram } from '../../../src/analysis/programs/program.ts';
import { readCommand } from '../../../src/analysis/programs/read-command.ts';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { tellTape } from '../../../src/analysis/programs/story/tell-tape.ts';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { orThrow } from '../../../src/node/api/input-error.ts';
import { moments } from '../../../src/story/moments/moments.ts';

export function runFlags(program: StartProgram, flags: string, options: RunOptions = {}) {
  const { settings, faults } = orThrow(readCommand(flags));
  return runVirtual(settings, program, { faults, ...options });
}

export function tell(program: StartProgram, flags: string) {
  const told = atOnce(tellTape(runFlags(program, flags)));
  const all = moments(told.simulation);
  return { ...told, all, titles: all.map(({ title }) => title.replace(/\d+/g, '#')) };
}

/** Changes each line that the program prints. */
export function rewriting(start: StartProgram, change: (line: string) => string): StartProgram {
  return (node, seed) => {
    const program = start(node, seed);
    return {
      step(now, line) {
        const output = program.step(now, line);
        return { ...output, lines: output.lines.map(change) };
      },
    };
  };
}
