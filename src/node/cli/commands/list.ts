import { parseText } from '../../../core/scenario/text/text.ts';
import { runToEnd } from '../../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { loadAll } from '../../../protocols/loading.ts';
import { figureTitles } from '../../../story/figure-titles.ts';
import { atMost } from '../arguments.ts';
import { type Command, EXIT } from '../command.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: [''],
  notes: [
    'Prints JSON: each protocol with its figures, its runs, and how its first run ends.',
    "Other commands take a run as '#/PROTOCOL/RUN'.",
  ],
  options: {},
  async run({ positionals }) {
    atMost(0, positionals);
    print(`${JSON.stringify((await loadAll()).map(describe), null, 2)}\n`);
    return EXIT.ok;
  },
};

function describe(protocol: ProtocolDefinition) {
  const { id, title, gallery } = protocol;
  return {
    id,
    title,
    figures: figureTitles(protocol),
    runs: gallery.map(({ path }) => path),
    first: firstRun(protocol),
  };
}

function firstRun(protocol: ProtocolDefinition) {
  const scenario = parseText(protocol.gallery[0]?.text ?? '', (id) => (id === protocol.id ? protocol : undefined));
  if (!scenario.ok) return undefined;
  const { trace, verdicts } = runToEnd(scenario.value, protocol);
  return {
    title: scenario.value.title,
    events: trace.length,
    lanes: trace.lanes.length,
    broken: verdicts.some(({ holds }) => holds === false),
  };
}
