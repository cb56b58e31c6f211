/** How a run ends: which values are chosen. */
import { listOf } from '../../../core/base/words.ts';
import type { OutcomeTelling, RunSoFar, World } from '../../../core/sim/define.ts';
import { chosenValues, wasRequested } from './chosen.ts';

export function outcome(_world: World, run: RunSoFar): OutcomeTelling {
  const values = chosenValues(run).map(({ value }) => value);
  const [value] = values;
  if (value === undefined)
    return { result: 'open', text: 'No value is chosen by the end of the run.', safe: 'No value is chosen.' };
  if (values.length > 1)
    return { result: 'harm', text: `More than one value was chosen: ${listOf(values)}. There is no consensus.` };
  if (!wasRequested(value, run))
    return { result: 'harm', text: `The chosen value is ${value}, which no client asked for.` };
  const settled = `Only ${value} is chosen`;
  return {
    result: 'fine',
    text: `${settled}, and every client that asked is told so.`,
    safe: `${settled}.`,
    phrases: { settled },
  };
}
