/** Runs a program on the virtual clock by the flags that a user types. */
import { orThrow } from '../../src/api/input-error.ts';
import { atOnce } from '../../src/base/at-once.ts';
import { moments } from '../../src/model/moments.ts';
import type { RunOptions } from '../../src/programs/cluster.ts';
import type { StartProgram } from '../../src/programs/program.ts';
import { readCommand } from '../../src/programs/read-command.ts';
import { runVirtual } from '../../src/programs/run-virtual.ts';
import { tellTape } from '../../src/programs/story/tell-tape.ts';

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
