/** How a run ends for the clients. */

import { count } from '../../../core/base/words.ts';
import { type Measure, type OutcomeTelling, type RunSoFar, statesIn, type World } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { isExecuted } from '../algorithm/execution.ts';
import { isSameCommand, stepsIn } from '../algorithm/messages.ts';
import { primaryOf } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { FAKE, liarsAt } from './lies.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const liars = liarsAt(scenario, world.at);
  const loyal = statesIn(replica, world).filter(({ self }) => !liars.includes(self.id));
  const [seq] = disputedNumbers(world, run);
  if (seq !== undefined)
    return {
      result: 'harm',
      text: `Loyal replicas executed different requests as number ${seq}. They no longer share one order.`,
    };
  const { operations } = trace;
  const fooled = operations.find(({ result }) => result === FAKE);
  if (fooled) return { result: 'harm', text: `${fooled.client} accepted a result that a liar made up.` };
  if (operations.length === 0) return { result: 'open', text: 'No client has sent a request.' };
  const done = upToDate(world, run);
  const isAnswered = operations.every(({ status }) => status === 'ok');
  if (isAnswered && done === 0 && hasWipe(scenario.faults))
    return { result: 'harm', text: 'A disk was lost, and no loyal replica has every answered request any more.' };
  const replicas = `${done} of ${count(loyal.length, liars.length > 0 ? 'loyal replica' : 'replica')}`;
  return {
    result: 'fine',
    safe: 'No two loyal replicas disagree.',
    text: hasWipe(scenario.faults)
      ? `Every request is answered, and ${replicas} ${done === 1 ? 'is' : 'are'} up to date.`
      : operations.length === 1
        ? `The request is answered, and ${replicas} executed it.`
        : `Every request is answered, and ${replicas} executed them all in the same order.`,
  };
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const { scenario, trace } = run;
  const harm = (name: string, value: number): Measure => ({ name, text: String(value), cost: { value, kind: 'harm' } });
  const view = Math.max(0, ...stepsIn('new-view', trace).map(({ detail }) => detail.view));
  return [
    harm('The number of places where loyal replicas disagree', disputedNumbers(world, run).length),
    harm(
      'The number of made-up results that clients accept',
      trace.operations.filter(({ result }) => result === FAKE).length,
    ),
    { name: 'The last primary', text: `${primaryOf(scenario.processes, view)} (view ${view})` },
    { name: 'The number of loyal replicas that are up to date', text: String(upToDate(world, run)) },
  ];
}

/** The sequence numbers for which loyal replicas executed different requests. */
function disputedNumbers(world: World, { scenario, trace }: RunSoFar): readonly number[] {
  const liars = liarsAt(scenario, world.at);
  const entries = stepsIn('execute', trace).flatMap(({ process, detail }) => (liars.includes(process) ? [] : detail));
  const last = new Map(entries.map(({ seq, command }) => [seq, command]));
  return [
    ...new Set(entries.flatMap(({ seq, command }) => (isSameCommand(command, last.get(seq) ?? null) ? [] : seq))),
  ];
}

/** Counts the loyal replicas that have executed every request that any replica has. */
function upToDate(world: World, { scenario, trace }: RunSoFar): number {
  const liars = liarsAt(scenario, world.at);
  const commands = stepsIn('execute', trace).flatMap(({ detail }) => detail.command ?? []);
  return statesIn(replica, world).filter(
    (one) => !liars.includes(one.self.id) && commands.every((command) => isExecuted(one, command)),
  ).length;
}
