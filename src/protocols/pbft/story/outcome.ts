/** How a run ends for the clients. */

import { say, type Words } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import type { OutcomeTelling, Risk, RunSoFar, Scenario, World } from '../../toolkit.ts';
import { count, statesIn } from '../../toolkit.ts';
import { isExecuted } from '../algorithm/execution.ts';
import { FAKE, liarsAt } from '../algorithm/lies.ts';
import { isSameCommand, stepsIn } from '../algorithm/messages.ts';
import { toleratedLiars } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { fooled as fooledClient } from '../claims/claims.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const liars = liarsAt(scenario, world.at);
  const loyal = statesIn(replica, world).filter(({ self }) => !liars.includes(self.id));
  const risk = riskIn(world, run);
  const [seq] = disputedNumbers(world, run);
  if (seq !== undefined)
    return {
      result: 'allowed',
      text: say`Loyal replicas executed different requests as number ${seq}. They no longer share one order.`,
      risk,
    };
  const { operations } = trace;
  const fooled = operations.find(({ result }) => result === FAKE);
  if (fooled) return { result: 'allowed', text: say`${fooled.client} accepted a result that a liar made up.`, risk };
  if (operations.length === 0) return { result: 'open', text: 'No client has sent a request.' };
  const done = upToDate(world, run);
  const isAnswered = operations.every(({ status }) => status === 'ok');
  if (isAnswered && done === 0 && hasWipe(scenario.faults))
    return { result: 'allowed', text: 'A disk was lost, and no loyal replica has every answered request any more.' };
  const replicas = say`${done} of ${count(loyal.length, liars.length > 0 ? 'loyal replica' : 'replica')}`;
  return {
    result: 'fine',
    risk,
    safe: 'No two loyal replicas disagree.',
    text: hasWipe(scenario.faults)
      ? say`Every request is answered, and ${replicas} ${done === 1 ? 'is' : 'are'} up to date.`
      : operations.length === 1
        ? say`The request is answered, and ${replicas} executed it.`
        : say`Every request is answered, and ${replicas} executed them all in the same order.`,
  };
}

function tellLimit(replicas: number): Words {
  const most = toleratedLiars(replicas);
  return say`PBFT tolerates ${most === 0 ? 'none' : say`only ${most}`} of ${replicas}`;
}

/** A clause on too many liars; undefined if PBFT tolerates them. */
export function tellExcess(world: World, scenario: Scenario): Words | undefined {
  const liars = liarsAt(scenario, world.at);
  const { length } = scenario.processes.filter((id) => liars.includes(id));
  if (length <= toleratedLiars(scenario.processes.length)) return undefined;
  return say`${length === 1 ? 'One replica lies' : say`${length} replicas lie`}, but ${tellLimit(scenario.processes.length)}`;
}

/** A replica that has lost its votes with its disk can contradict itself, like a liar. */
function riskIn(world: World, { scenario, trace }: RunSoFar): Risk | undefined {
  const { processes, faults } = scenario;
  const liars = new Set(liarsAt(scenario, world.at).filter((id) => processes.includes(id)));
  const most = toleratedLiars(processes.length);
  const excess = tellExcess(world, scenario);
  if (excess) return { text: say`${excess}, so clients can get wrong results.`, damage: fooledClient.id };
  const forgetful = stepsIn('accept', trace).filter(({ process, at }) =>
    faults.some((fault) => fault.kind === 'wipe' && fault.process === process && at < fault.at && fault.at <= world.at),
  );
  const { size } = new Set([...liars, ...forgetful.map(({ process }) => process)]);
  if (size <= most) return undefined;
  return {
    text: say`A replica that loses its disk counts as faulty. That makes ${size}, but ${tellLimit(processes.length)}, so replicas can disagree.`,
  };
}

/** The sequence numbers for which loyal replicas executed different requests. */
export function disputedNumbers(world: World, { scenario, trace }: RunSoFar): readonly number[] {
  const liars = liarsAt(scenario, world.at);
  const entries = stepsIn('execute', trace).flatMap(({ process, detail }) => (liars.includes(process) ? [] : detail));
  const last = new Map(entries.map(({ seq, command }) => [seq, command]));
  return [
    ...new Set(entries.flatMap(({ seq, command }) => (isSameCommand(command, last.get(seq) ?? null) ? [] : seq))),
  ];
}

/** Counts the loyal replicas that have executed every request that any replica has. */
export function upToDate(world: World, { scenario, trace }: RunSoFar): number {
  const liars = liarsAt(scenario, world.at);
  const commands = stepsIn('execute', trace).flatMap(({ detail }) => detail.command ?? []);
  return statesIn(replica, world).filter(
    (one) => !liars.includes(one.self.id) && commands.every((command) => isExecuted(one, command)),
  ).length;
}
