/** How a run ends: whether there is a leader, and one log. */
import { say, type Words } from '#say';
import { tellNoLeader, workingLeader } from '../../common/leader.ts';
import type { EndedRun, OutcomeTelling, Risk, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, statesIn } from '../../toolkit.ts';
import { commandText, lastStep, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { clusterOf } from './cluster.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  const isSound = verdicts.every(({ holds }) => holds !== false);
  const harm = isSound && tellDoubleEffect(trace);
  if (harm) return { result: 'allowed', text: harm };
  const safe = 'No slot has two chosen values.';
  const leader = workingLeader(clusterOf(world));
  if (leader === undefined) return { result: 'open', text: tellNoLeader(clusterOf(world)), safe };
  if (trace.operations.length === 0)
    return { result: 'fine', text: say`${leader} leads. No client sent a command.`, safe };
  const slots = Math.max(0, ...statesIn(server, world).map(({ applied }) => applied));
  const lost = lastStep('apply', trace, ({ detail }) => detail.slot > slots);
  if (lost)
    return {
      result: 'allowed',
      text: say`A disk was lost. Slot ${lost.detail.slot} had been applied, and is now in no server’s state.`,
    };
  const leaders = stepsIn('lead', trace).length;
  const settled = say`Every command is answered, and no slot has two chosen values.`;
  const text = say`<settled>${settled}</settled> Phase 1 was completed ${leaders === 1 ? 'once' : say`${leaders} times`} for ${count(slots, 'slot')}.`;
  return {
    result: 'fine',
    title: 'One log',
    text,
    safe,
    risk: isSound ? diskRisk(run) : undefined,
  };
}

/** A disk that is still empty is no loss. */
function diskRisk({ scenario, trace }: EndedRun): Risk | undefined {
  const promises = eventsOfKind(trace, 'send')
    .filter((id) => trace.word(id) === 'Promise')
    .map((id) => ({ at: trace.at(id), process: trace.lanes[trace.from(id)] }));
  const saved = [...stepsIn('accept', trace), ...stepsIn('lead', trace), ...promises];
  for (const fault of scenario.faults) {
    if (fault.kind !== 'wipe' || fault.at > scenario.duration || !scenario.processes.includes(fault.process)) continue;
    if (saved.some(({ at, process }) => process === fault.process && at < fault.at))
      return {
        text: say`${fault.process} lost its disk and forgot what it promised and accepted, so a slot can get two chosen values.`,
      };
  }
  return undefined;
}

/** A write that takes effect twice breaks no claim until a client reads it. */
function tellDoubleEffect(trace: Trace): Words | undefined {
  const slots = new Map<string, number>();
  for (const { detail } of stepsIn('apply', trace)) {
    const { slot, command } = detail;
    if (command === null || command.op === 'read') continue;
    const request = `${command.client}/${command.request}`;
    const first = slots.get(request) ?? slot;
    if (first !== slot)
      return say`One request, ${commandText(command)}, took effect twice: in slots ${first} and ${slot}.`;
    slots.set(request, slot);
  }
  return undefined;
}
