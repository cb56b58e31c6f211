import { MAP_FAULTS } from '../../../story/map/map-figure.ts';
import { explaining, readMapFault } from '../../api/explain.ts';
import { warnOfMarks } from '../../api/run-warnings.ts';
import { runScenario } from '../../api/simulate.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { warn, withProgress } from '../stderr.ts';
import { storyText } from '../story-text.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [--map FAULT] [--json | --focus]'],
  notes: [...SCENARIO_HELP, 'Sentences and the choice of moments may change between releases.'],
  options: {
    map: { value: 'FAULT', help: `add what one more fault would do at each time: ${MAP_FAULTS.join(', ')}` },
    json: { help: 'print the moments, the outcome and the effects as JSON' },
    focus: { help: 'add the weight and the messages of each moment, for authors of protocols' },
  },
  async run({ positionals, values }) {
    const fault = readMapFault(values.map);
    const run = runScenario(await loadScenario(positionals), undefined);
    warnOfMarks(run, warn);
    let doing = 'Explaining the run';
    const work = explaining(run, fault, (row, rows) => {
      doing = `Trying one more fault: row ${row} of ${rows}`;
    });
    const explanation = withProgress(work, () => doing);
    print(
      values.json === true ? `${JSON.stringify(explanation)}\n` : storyText(run, values.focus === true, explanation),
    );
    return EXIT.ok;
  },
};
