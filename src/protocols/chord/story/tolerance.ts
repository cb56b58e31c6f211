/** Fingers only shorten routes, and stabilization repeats. */
import { type EventId, type Fault, type Tolerance, type Trace, tolerated } from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';

const UPKEEP = ['GetNeighbours', 'Neighbours', 'Notify', 'Ping', 'Pong'];

export const tolerance: Tolerance = {
  ofFault(fault, { trace, hit }) {
    if (fault.kind === 'trigger')
      return tolerated(
        fault.timer === 'stabilize' &&
          'Stabilization only checks a node’s successor and one finger, so it can run at any time.',
      );
    const text = ofBystander(fault, trace) ?? ofMessages(fault, hit, trace);
    return text ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
  },
};

function ofBystander(fault: Fault, trace: Trace): string | undefined {
  if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'isolate' && fault.kind !== 'wipe')
    return undefined;
  const { process } = fault;
  const answers = stepsIn('found', trace).filter(({ at, detail }) => at >= fault.at && detail.purpose === 'client');
  const isUsed =
    answers.some(
      ({ detail }) => detail.owner === process || detail.origin === process || detail.path.includes(process),
    ) || stepsIn('forward', trace).some(({ detail }) => detail.to === process);
  return answers.length > 0 && !isUsed
    ? `A lookup visits only a few nodes, and ${process} is not among them.`
    : undefined;
}

function ofMessages(fault: Fault, hit: readonly EventId[], trace: Trace): string | undefined {
  if (hit.length === 0 || fault.kind === 'crash') return undefined;
  const isForFinger = (id: EventId) =>
    (payloadAt('Lookup', trace, id) ?? payloadAt('Found', trace, id))?.purpose === 'finger';
  if (hit.every(isForFinger)) return 'That lookup only refreshes a finger, and fingers only make routes shorter.';
  if (fault.kind === 'duplicate' || fault.kind === 'delay') return undefined;
  return hit.every((id) => UPKEEP.includes(trace.word(id)) || isForFinger(id))
    ? 'Each node checks its successor again in every round of stabilization, so a later round makes up for this one.'
    : undefined;
}
