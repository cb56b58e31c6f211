/** Keeps a process's name and a time, such as "Client 1" or "600 ms", on one line. The text stays as it is. */
import { createStore } from 'zustand/vanilla';
import { displayName } from '../../../core/sim/display-name.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { session } from '../../document/session/session.ts';
import { useSelected } from '../../document/session/use-selected.ts';

const TIME = String.raw`\d[\d.,]* (?:(?:[mµ]?s|min|ppm)(?!\p{Script=Latin})|%|毫秒|秒)`;
/** A longer name may need more than a line. */
const LONGEST_NAME = 20;

function patternOf({ protocol, scenario }: Simulation): string {
  const names = [...scenario.processes, ...scenario.clients]
    .map((id) => displayName(protocol, scenario, id))
    .filter((name) => /\W/.test(name) && name.length <= LONGEST_NAME)
    .sort((a, b) => b.length - a.length);
  return [TIME, ...names.map(RegExp.escape)].join('|');
}

/** A long history has many texts, and the session changes in every frame. They follow this store instead. */
const patterns = createStore(() => patternOf(session.getState().simulation));
session.subscribe(({ simulation }, before) => {
  if (simulation !== before.simulation) patterns.setState(patternOf(simulation));
});

export function Unbroken({ text }: { readonly text: string }) {
  const pattern = useSelected(patterns, (same) => same);
  // One element, so that the text stays one item of a flex container.
  return (
    <span>
      {text.split(new RegExp(`(${pattern})`, 'iu')).map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place
          <span key={index} style={{ whiteSpace: 'nowrap' }}>
            {part}
          </span>
        ),
      )}
    </span>
  );
}
