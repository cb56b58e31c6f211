/** Fingers only shorten routes, and stabilization repeats. */

import { say, type Words } from '#say';
import {
  type EventId,
  type Fault,
  ifHarmless,
  silences,
  statesIn,
  type Tolerance,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { onlySuccessor } from '../algorithm/lookup.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';

export const tolerance: Tolerance = {
  despite: ['no-successor-list', 'trust-fingers'],
  ofFault(fault, { trace, world, hit }) {
    if (fault.kind === 'trigger')
      return (
        fault.timer === 'stabilize' &&
        'Stabilization only checks a node’s successor and one finger, so it can run at any time.'
      );
    return ifHarmless(ofBystander(fault, hit, trace) ?? ofMessages(fault, hit, trace, world));
  },
};

function ofBystander(fault: Fault, hit: readonly EventId[], trace: Trace): Words | undefined {
  if (!silences(fault) && fault.kind !== 'wipe') return undefined;
  const { process } = fault;
  const answers = stepsIn('found', trace).filter(({ at, detail }) => at >= fault.at && detail.purpose === 'client');
  const isUsed =
    hit.some((id) => payloadAt('Lookup', trace, id)?.purpose === 'client') ||
    answers.some(
      ({ detail }) => detail.owner === process || detail.origin === process || detail.path.includes(process),
    ) ||
    stepsIn('forward', trace).some(({ detail }) => detail.to === process);
  return answers.length > 0 && !isUsed
    ? say`A lookup needs only the nodes on its route, and ${process} is not among them.`
    : undefined;
}

function ofMessages(fault: Fault, hit: readonly EventId[], trace: Trace, world: World): Words | undefined {
  if (hit.length === 0 || fault.kind === 'crash') return undefined;
  const isForFinger = (id: EventId) =>
    (payloadAt('Lookup', trace, id) ?? payloadAt('Found', trace, id))?.purpose === 'finger';
  return hit.every(isForFinger) && statesIn(node, world).every((state) => onlySuccessor(state))
    ? say`${hit.length === 1 ? say`That lookup only refreshes a finger` : say`Those lookups only refresh fingers`}, and fingers only make routes shorter.`
    : undefined;
}
