/** How a run ends: which values are chosen. */
import { say, type Words } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import { type EndedRun, listOf, type OutcomeTelling, type Risk, statesIn, type World } from '../../toolkit.ts';
import { acceptor } from '../algorithm/acceptor.ts';
import { majorityOf, partOf } from '../algorithm/cast.ts';
import { valuesAtStart } from '../algorithm/initial.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { chosenValues, quorumsIn, wasRequested } from './chosen.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const values = chosenValues(run).map(({ value }) => value);
  const harm = run.verdicts.every(({ holds }) => holds !== false) && tellUnsafeDecision(world, run, values);
  if (harm) return { result: 'allowed', text: harm };
  const [value] = values;
  if (value === undefined)
    return { result: 'open', text: 'No value is chosen by the end of the run.', safe: 'No value is chosen.' };
  if (values.length > 1)
    return { result: 'allowed', text: say`More than one value was chosen: ${listOf(values)}. There is no consensus.` };
  if (!wasRequested(value, run))
    return { result: 'allowed', text: say`The chosen value is ${value}, which no client asked for.` };
  const settled = say`Only ${value} is chosen`;
  return {
    result: 'fine',
    text: say`<settled>${settled}</settled>, and every client that asked is told so.`,
    safe: say`${settled}.`,
    risk: run.verdicts.every(({ holds }) => holds !== false) ? diskRisk(run) : undefined,
  };
}

/** A disk that is still empty is no loss, and a second value can win only if one is requested. */
function diskRisk({ scenario, trace }: EndedRun): Risk | undefined {
  if (new Set([...trace.operations.map(({ value }) => value), ...valuesAtStart(scenario)]).size < 2) return undefined;
  const answers = [...stepsIn('promise', trace), ...stepsIn('accept', trace)];
  for (const fault of scenario.faults) {
    if (fault.kind !== 'wipe' || fault.at > scenario.duration) continue;
    const { process, at } = fault;
    const isEarlier = (step: { process: string; at: number }) => step.process === process && step.at < at;
    if (answers.some(isEarlier) || (Object.hasOwn(scenario.initial, process) && partOf(process) === 'acceptor'))
      return {
        text: say`${process} lost its disk and forgot what it promised and accepted, so a second value can be chosen.`,
      };
    // Once a value is chosen, every later proposal has that value.
    const isOpen = chosenValues({ scenario, trace: trace.prefix(trace.countAt(at - 1)) }).length === 0;
    if (isOpen && stepsIn('propose', trace).some(isEarlier))
      return { text: say`${process} lost its disk, so it can use one ballot twice, with two different values.` };
  }
  return undefined;
}

/** A decision that a later ballot can overturn. No claim breaks until one does. */
function tellUnsafeDecision(world: World, { scenario, trace }: EndedRun, chosen: readonly string[]): Words | undefined {
  const [decision] = stepsIn('decide', trace);
  if (decision === undefined || hasWipe(scenario.faults)) return undefined;
  const { value } = decision.detail;
  const decided = say`${decision.process} has decided ${value}`;
  if (!chosen.includes(value)) return say`${decided}, which is not chosen.`;
  const acceptors = statesIn(acceptor, world);
  const lacking = acceptors.filter(({ accepted }) => accepted?.value !== value).length;
  return lacking >= Math.max(majorityOf(acceptors.length), quorumsIn(scenario).promises)
    ? say`${decided}, but ${lacking} of ${acceptors.length} acceptors lack it. A later proposer can miss it.`
    : undefined;
}
