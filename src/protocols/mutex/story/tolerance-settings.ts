/** What an entry needs, by algorithm and number of nodes. */
import { type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { node } from '../algorithm/node.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  const { scenario, trace, world } = run;
  const [state] = statesIn(node, world);
  if (name !== 'algorithm' && name !== 'processes') return undefined;
  if (state === undefined || scenario.flaws.length > 0 || trace.steps('enter').length === 0) return undefined;
  const { length } = scenario.processes;
  if (length < 2) return undefined;
  switch (state.options.algorithm) {
    case 'central':
      return `Only the coordinator, the last node ${coordinatorOf(state)}, grants entry. That takes a request, a grant and a release, however many nodes there are.`;
    case 'token-ring':
      return `A node enters only with the token, which passes all ${length} nodes in turn, even if nobody wants it.`;
    case 'lamport':
      return `An entry takes a request, a reply and a release for every other node: ${3 * (length - 1)} messages with ${length} nodes.`;
    default:
      return `An entry takes a request to every other node and a reply from each: ${2 * (length - 1)} messages with ${length} nodes.`;
  }
}
