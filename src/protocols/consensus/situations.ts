/** Moments worth naming that break nothing. */

import { type EventId, type Situation, type Step, situationAt } from '../../sim/define.ts';
import { ballotText, steps } from './messages.ts';

interface Last {
  readonly ballot: string;
  readonly event: EventId;
}

/** A proposer had its majority of promises, and an acceptor has promised somebody else in between. */
export const overtaken: Situation<readonly Last[], Step<typeof steps, 'propose' | 'refuse'>> = {
  id: 'overtaken',
  title: 'A proposer is overtaken between its two phases',
  on: ['propose', 'refuse'],
  start: [],
  observe(proposals, _world, step) {
    const ballot = ballotText(step.detail.ballot);
    if (step.name === 'propose') return [[...proposals, { ballot, event: step.id }], undefined];
    const own = proposals.find((one) => one.ballot === ballot);
    // One match a ballot.
    return own === undefined ? [proposals, undefined] : [proposals.filter((one) => one !== own), [own.event, step.id]];
  },
};

/** The rule on which agreement rests, at work. */
export const bound = situationAt(
  steps,
  'propose',
  { id: 'bound', title: 'A proposer must propose another’s value, because a promise reported it' },
  ({ adopted }, { process }) => adopted !== null && adopted.process !== process,
);
