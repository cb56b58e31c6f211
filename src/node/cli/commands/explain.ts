import { explainRun } from '../../api/explain.ts';
import { runScenario } from '../../api/simulate.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { storyText } from '../story-text.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [--json | --focus]'],
  notes: [...SCENARIO_HELP, 'Sentences and the choice of moments may change between releases.'],
  options: {
    json: { help: 'print the moments, the outcome and the effects as JSON' },
    focus: { help: 'add the weight and the messages of each moment, for authors of protocols' },
  },
  async run({ positionals, values }) {
    const run = runScenario(await loadScenario(positionals), undefined);
    print(values.json === true ? `${JSON.stringify(explainRun(run))}\n` : storyText(run, values.focus === true));
    return EXIT.ok;
  },
};
