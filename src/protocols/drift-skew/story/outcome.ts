/** How far the clocks are apart at the end, and whether a reading was further off than allowed for. */
import { say, type Words } from '#say';
import type { EndedRun, Fault, OutcomeTelling, Risk, RunSoFar, Scenario, Telling, World } from '../../toolkit.ts';
import { amount, isOriginal, joined, lengthText, stateIn, statesIn } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { driftProcess, errorOf, uncertainty } from '../algorithm/process.ts';
import { misses, surelyWrong, withinBand } from '../claims/claims.ts';
import { offText, RIGHT } from './tell.ts';

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const { processes, at } = world;
  const reads = stepsIn('read', trace);
  // The claim is silent about a clock that was set, so the last miss may not be one that breaks it.
  const witness = verdicts.find(({ claim }) => claim === withinBand.id)?.events ?? [];
  const breach = reads.find(({ id }) => witness.includes(id));
  const miss = breach ?? reads.findLast((step) => misses(step.detail, step.at));
  if (miss !== undefined) {
    const { wall, earliest } = miss.detail;
    const plain = say`${miss.process} read a clock that was ${offText(wall - miss.at)}, but allowed for only ±${amount(wall - earliest)}.`;
    return {
      result: 'allowed',
      title: 'A wrong reading',
      text: say`${plain} A process cannot see its own clock’s error.`,
      ...tellLastingMiss(miss.process, world, scenario, breach !== undefined),
      assumes: [errorOf],
      plain,
      isKey: true,
    };
  }
  const sorted = processes.toSorted((a, b) => a.clock.reading - b.clock.reading);
  const [slow] = sorted;
  const fast = sorted.at(-1);
  if (slow === undefined || fast === undefined) return undefined;
  const gap = fast.clock.reading - slow.clock.reading;
  const end = {
    result: 'fine',
    risk: riskIn(world, { scenario, trace }),
    isKey: true,
    safe: 'No reading was further off than its server allowed for.',
  } as const;
  const down = processes.find(({ status }) => status === 'crashed')?.id;
  if (gap < RIGHT)
    return {
      ...end,
      title: 'The clocks agree',
      text: joined([
        down && say`${down} is down, but its clock runs on.`,
        'The clocks agree, and every reading was within the error that its server allowed for.',
      ]),
    };
  const cause =
    fast.clock.drift > 0 && slow.clock.drift < 0
      ? say`The clock of ${fast.id} runs fast, and that of ${slow.id} runs slow: that is drift.`
      : say`The clock of ${fast.id} is ahead of that of ${slow.id}.`;
  return {
    ...end,
    title: `${amount(gap)} apart`,
    text: say`${cause} After ${lengthText(at)} they are ${amount(gap)} apart: that is skew.`,
  };
}

/** If the clock is still too far off, the picture has its present error, so the sentence takes that. */
function tellLastingMiss(
  process: string,
  world: World,
  { faults }: Scenario,
  breaksClaim: boolean,
): Telling | undefined {
  const { clock, status } = world.processes.find(({ id }) => id === process) ?? {};
  const state = stateIn(driftProcess, world, process);
  if (clock === undefined || state === undefined || status !== 'up') return undefined;
  const error = clock.reading - world.at;
  const half = uncertainty(state, clock.monotonic);
  if (Math.abs(error) <= half) return undefined;
  const wasSet = faults.some((one) => one.kind === 'skew' && one.process === process && one.at <= world.at);
  if (wasSet && breaksClaim) return undefined;
  const cause = wasSet
    ? say`Somebody has set the clock of ${process}, and it is`
    : say`The clock of ${process} has drifted`;
  const isFixed = !wasSet && state.options.bound > 0 && half === uncertainty(state, state.setAt);
  return {
    text: say`${cause} ${offText(error)}. ${process} ${isFixed ? 'ignores drift' : 'cannot see that'}, and still assumes an error of <fault>at most ±${amount(half)}</fault>.`,
  };
}

function riskIn(world: World, { scenario, trace }: RunSoFar): Risk | undefined {
  if (!isOriginal(scenario)) return undefined;
  const { faults } = scenario;
  const canRead = (fault: Fault) =>
    'process' in fault &&
    (world.processes.some(({ id, status }) => id === fault.process && status === 'up') ||
      stepsIn('read', trace, { process: fault.process }).some(({ at }) => at >= fault.at));
  const [excess] = faults.flatMap((fault) => (fault.at < world.at && canRead(fault) && tellExcess(fault, world)) || []);
  return excess === undefined
    ? undefined
    : { text: say`${excess}, so a reading can be further off than it allows for.`, damage: surelyWrong.id };
}

export function optionsIn(world: World): { readonly bound: number; readonly accuracy: number } {
  return statesIn(driftProcess, world)[0]?.options ?? { bound: 0, accuracy: 0 };
}

/** How a fault breaks what a server assumes of its clock. */
export function tellExcess(fault: Fault, world: World): Words | undefined {
  const { bound, accuracy } = optionsIn(world);
  if (fault.kind === 'drift' && Math.abs(fault.ppm) > bound)
    return say`${fault.process} assumes a drift of at most ${bound} ppm, but has ${Math.abs(fault.ppm)} ppm`;
  return fault.kind === 'skew' && fault.by !== 0 && (fault.at > 0 || Math.abs(fault.by) > accuracy)
    ? say`${fault.process} does not know that its clock was moved by ${lengthText(Math.abs(fault.by))}`
    : undefined;
}
