/** How far the rumor has come at the end of a run. */
import { say } from '#say';
import { commonValue } from '../../common/common-value.ts';
import type { OutcomeTelling, Risk, RunSoFar, Scenario, World } from '../../toolkit.ts';
import { count, listOf, optionsGiven, withStatus } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { roundAt, startOfRound } from '../algorithm/options.ts';
import { hasDiedOut } from '../figures/scene.ts';
import { informedIn } from './work.ts';

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const informed = informedIn(world);
  const left = scenario.processes.filter((id) => !informed.includes(id));
  if (left.length === 0) {
    const learnings = stepsIn('learn', trace);
    const firstTimes = informed.map((id) => learnings.find(({ process }) => process === id)?.at ?? 0);
    const rounds = count(roundAt(scenario, Math.max(...firstTimes)), 'round');
    const text = say`The rumor reached <settled>all ${informed.length} nodes</settled> in ${rounds}, without a coordinator.`;
    return { result: 'fine', text, risk: riskIn(scenario) };
  }
  const down = withStatus(world, 'crashed', left);
  if (down.length < left.length)
    return { result: 'open', text: 'Not every node knows the rumor.', safe: '', isKey: hasDiedOut(world) };
  return {
    result: 'fine',
    text: say`Every surviving node knows the rumor. ${listOf(down)} ${down.length === 1 ? say`is down and does` : say`are down and do`} not know it.`,
    risk: riskIn(scenario),
  };
}

/** With pull, a node that lacks the rumor goes on asking. */
function riskIn(scenario: Scenario): Risk | undefined {
  const { mode = 'push' } = scenario.options;
  const rounds = Number(commonValue(scenario.processes.map((id) => optionsGiven(scenario, id).stopAfter)) ?? 0);
  if (mode !== 'push' || rounds === 0 || startOfRound(scenario, rounds + 1) >= scenario.duration) return undefined;
  const text = say`Nodes stop pushing after ${count(rounds, 'round')}, so the rumor can die out before it reaches every node.`;
  return { text, damage: 'dies-out' };
}
