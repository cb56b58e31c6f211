import type { Pieces } from '../../../core/base/pieces.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { MAP_FAULTS } from '../../../story/map/map-figure.ts';
import { tellRun } from '../../../tell/tell-run.ts';
import { explaining, readMapFault, type Story, storyOf } from '../../api/explain.ts';
import { InputError } from '../../api/input-error.ts';
import { warnOfMarks } from '../../api/run-warnings.ts';
import { runScenario } from '../../api/simulate.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { warn, withProgress } from '../stderr.ts';
import { storyText } from '../story-text.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [--before SCENARIO] [--map FAULT] [--focus]', 'SCENARIO --json [--map FAULT]'],
  notes: [...SCENARIO_HELP, 'Sentences and the choice of moments may change between releases.'],
  options: {
    before: { value: 'SCENARIO', help: 'compare with this run, instead of the run without faults' },
    map: { value: 'FAULT', help: `add what one more fault would do at each time: ${MAP_FAULTS.join(', ')}` },
    json: { help: 'print the moments, the outcome and the effects as JSON' },
    focus: { help: 'add the weight, the messages and the data of each moment, for authors of protocols' },
  },
  async run({ positionals, values }) {
    if (values.json === true && values.before !== undefined)
      throw new InputError('--before changes only the text, so it cannot be used with --json');
    const fault = readMapFault(values.map);
    const run = runScenario(await loadScenario(positionals), undefined);
    const before = typeof values.before === 'string' ? await loadBefore(values.before, run) : undefined;
    warnOfMarks(run, warn);
    let doing = 'Explaining the run';
    const work: Pieces<Story> = (values.json === true ? explaining : storyOf)(run, fault, (row, rows) => {
      doing = `Trying one more fault: row ${row} of ${rows}`;
    });
    const story = withProgress(work, () => doing);
    if (values.json === true) print(`${JSON.stringify(story)}\n`);
    else {
      const { answer } = withProgress(tellRun(run, { answer: { before, isExact: true } }), () => 'Comparing the runs');
      print(storyText(run, { story, answer, withFocus: values.focus === true }));
    }
    return EXIT.ok;
  },
};

async function loadBefore(argument: string, run: Simulation): Promise<Scenario> {
  const { scenario } = await loadScenario([argument]);
  if (scenario.protocol !== run.scenario.protocol || scenario.code?.text !== run.scenario.code?.text)
    throw new InputError('--before needs a scenario with the same protocol and the same code');
  return scenario;
}
