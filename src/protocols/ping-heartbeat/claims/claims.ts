/** What timeouts promise: that crashes are noticed, that suspicions are withdrawn, and, where delays are bounded, no mistakes. */

import { bilingual } from '#language';
import type { LiveWorld, Micros, Monitor, ProcessId } from '../../toolkit.ts';
import { broken, completeness, HELD, heard, inMs, present, stateOf, trustedAgain } from '../../toolkit.ts';
import { type Detector, detector } from '../algorithm/detector.ts';
import * as strings from '../strings.ts';
import { keptBetween, noPremises, PREMISE_KINDS, type Premises, premisesAfter } from './premises.ts';

/**
 * A sign of life of a crashed process is at most one period old when it stops, and silence is noticed a timeout later;
 * twice that leaves room for clocks that run slowly.
 */
export const crashesNoticed = completeness((world, observer, down) => {
  const { period, timeout } = detectorOf(world, observer);
  return 2 * (timeout + Math.max(period, detectorOf(world, down).period));
});

export const withdrawn = trustedAgain(heard('Heartbeat', 'Pong'));

/** In a synchronous system a timeout is a proof; here the premise is looked for in the trace, event by event. */
export const noFalseSuspicion: Monitor<Premises> = {
  id: 'no-false-suspicion',
  claim: 'Two processes that are up do not suspect each other while their messages are as fast as the timeout assumes.',
  type: 'safety',
  source: 'Chandra & Toueg 1996, §2.2 (strong accuracy); Kleppmann 2017, ch. 8',
  on: [...PREMISE_KINDS, 'suspect'],
  start: noPremises,
  observe(premises, world, event) {
    if (event.kind !== 'step') return [premisesAfter(premises, event), undefined];
    const { process: observer, cause } = event;
    const subject = event.detail.process;
    if (observer === undefined || typeof subject !== 'string' || cause === premises.triggered)
      return [premises, undefined];
    // A notice tells of a real crash, even if the process is up again.
    if (world.statusOf(subject) !== 'up' || event.detail.announced) return [premises, undefined];
    const bound = boundOf(world, observer, subject);
    const back = 2 * detectorOf(world, observer).timeout;
    // A timeout shorter than the period allows for no delay at all.
    if (bound <= 0 || !keptBetween(premises, [observer, subject], world.now, bound, back)) return [premises, undefined];
    // A heartbeat whose timer was held is late, though no message in the trace is.
    if (world.wasHeld) return [premises, HELD];
    const message = bilingual(strings.falseSuspicion, observer, subject, inMs(bound, 0));
    return [premises, broken([event.id], message)];
  },
  inapplicable: (_, { hasSeen }) => (hasSeen('mistake') ? strings.notTimely : undefined),
};

/** A message may take so long, µs: a heartbeat what is left of the timeout after a period, a ping half of a round trip. */
function boundOf(world: LiveWorld, observer: ProcessId, subject: ProcessId): Micros {
  const { style, timeout } = detectorOf(world, observer);
  return style === 'ping' ? Math.floor(timeout / 2) : timeout - detectorOf(world, subject).period;
}

function detectorOf(world: LiveWorld, process: ProcessId): Detector {
  return present(stateOf(detector, world.snapshotOf(process)), `detector ${process}`);
}
