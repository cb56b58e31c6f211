import { limitMet } from '../../../core/scenario/limit-met.ts';
import { isWarning } from '../../../story/warnings.ts';
import { readCount } from '../../api/options.ts';
import { readUntil, runScenario, traceText } from '../../api/simulate.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { measure } from '../measure.ts';
import { printError } from '../stderr.ts';
import { writeOut } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [--until MS] [--out FILE] [--check]', 'SCENARIO --bench [--repeat N]'],
  notes: [...SCENARIO_HELP, 'Exit code: 0 done, 2 bad input, 3 a safety claim is violated (with --check).'],
  options: {
    until: { value: 'MS', help: 'stop at this time (default: the end of the scenario)' },
    out: { value: 'FILE', help: 'write the result to a file, whole or not at all' },
    check: { help: 'exit with 3 if a safety claim is violated' },
    bench: { help: 'print speed and memory instead of the trace' },
    repeat: { value: 'N', help: 'with --bench: the number of timed runs (default: 5)' },
  },
  async run({ positionals, values }) {
    const untilMs = readUntil(values.until);
    const repeat = readCount(values.repeat, 'repeat', 1, 1000) ?? 5;
    const opened = await loadScenario(positionals);
    if (values.bench === true) {
      writeOut(`${JSON.stringify(measure(opened, repeat))}\n`, values.out, 'out');
      return EXIT.ok;
    }
    const simulation = runScenario(opened, untilMs);
    writeOut(traceText(simulation), values.out, 'out');
    const limit = limitMet(simulation) ?? simulation.overflow?.message;
    if (limit !== undefined) printError(limit);
    for (const { message } of simulation.verdicts.filter(isWarning)) printError(message);
    const isViolated = simulation.verdicts.some(({ type, holds }) => type === 'safety' && holds === false);
    return values.check === true && isViolated ? EXIT.violated : EXIT.ok;
  },
};
