import { linkTo } from '../../api/link.ts';
import { warnOfMarksAndPlot } from '../../api/run-warnings.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { SEQUENCE_OPTIONS } from '../sequence-file.ts';
import { warn } from '../stderr.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [--base URL]'],
  notes: SCENARIO_HELP,
  options: {
    base: { value: 'URL', help: 'the address of a lab; without it the link starts at #' },
    ...SEQUENCE_OPTIONS,
  },
  async run({ positionals, values }) {
    const opened = await loadScenario(positionals, values);
    print(`${linkTo(opened, values.base)}\n`);
    await warnOfMarksAndPlot(opened, warn);
    return EXIT.ok;
  },
};
