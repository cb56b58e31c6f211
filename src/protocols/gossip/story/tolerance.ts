/** Random partners make every single node and message dispensable. */
import { say, type Words } from '#say';
import {
  type EventId,
  type Fault,
  harmful,
  type RunSoFar,
  silences,
  type Tolerance,
  type World,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { informedIn } from './work.ts';

export const tolerance: Tolerance = {
  ofFault: (fault, run) => harmful(whyDelayed(fault, run)) || whyTolerated(fault, run),
};

/** The outage of the source, before any other node has the rumor. */
function whyDelayed(fault: Fault, { scenario, trace }: RunSoFar): Words | undefined {
  if (!silences(fault)) return undefined;
  const [first] = stepsIn('learn', trace);
  return fault.process === scenario.processes[0] && (first?.at ?? Infinity) >= (fault.until ?? Infinity)
    ? say`Only ${fault.process} knows the rumor, so no node can learn it while ${fault.process} is out of reach.`
    : undefined;
}

function whyTolerated(
  fault: Fault,
  { scenario, trace, world, hit }: RunSoFar & { readonly world: World; readonly hit: readonly EventId[] },
): Words | undefined {
  const informed = informedIn(world);
  if (world.processes.some(({ id, status }) => status !== 'crashed' && !informed.includes(id))) return undefined;
  const [send] = hit;
  const isAimed = fault.kind === 'drop' || fault.kind === 'delay' || fault.kind === 'duplicate';
  const from = isAimed && send !== undefined ? trace.at(send) : fault.at;
  const later = stepsIn('learn', trace).filter(({ at }) => at >= from);
  if (fault.kind === 'wipe') {
    const teacher = later.find(({ process }) => process === fault.process)?.detail.from;
    return teacher && say`The other nodes go on gossiping, so ${fault.process} hears the rumor from ${teacher}.`;
  }
  if (fault.kind === 'skew') return undefined;
  if (later.length === 0)
    return informed.length === scenario.processes.length
      ? 'Every node already knows the rumor by then, so later messages bring nothing new.'
      : undefined;
  if (fault.kind === 'drift' || fault.kind === 'trigger')
    return 'Gossip needs no common rounds: each node calls its partners by its own timer.';
  if (fault.kind === 'duplicate') return 'A node needs the rumor only once, and ignores further copies.';
  const isOutage = silences(fault);
  const late =
    isOutage && later.find(({ process, at }) => process === fault.process && at >= (fault.until ?? Infinity));
  if (late)
    return late === later.at(-1)
      ? say`${late.process} hears no gossip in that time, and learns the rumor from ${late.detail.from} afterwards.`
      : undefined;
  if (!isOutage && (send === undefined || fault.kind === 'partition')) return undefined;
  if (scenario.processes.length < 3 || Number(scenario.options.stopAfter ?? 0) > 0) return undefined;
  return say`Nodes pick new random partners in every round, so the rumor does not depend on any one ${isOutage ? 'node' : isAimed ? 'message' : 'link'}.`;
}
