/** Resource limits that stop a run early, or stop its claims from being judged. */

import { type Bilingual, bilingual } from '#language';
import * as strings from '#strings/decisions.ts';
import type { Overflow } from '../../base/overflow.ts';
import { timeText } from '../../base/words.ts';
import type { TrueTime } from '../../model/scenario.ts';
import { FLOOD } from '../changes/changed-protocol.ts';
import { countWaiting, type SimulationState } from './simulation-state.ts';

export type Limit = 'events' | 'waiting' | 'weight' | 'hits';

/** Maximum events per run: about what a browser tab can hold in memory. */
export const MAX_EVENTS = 2_000_000;

/** Maximum messages in flight or queued, over all processes. Keyframes, replays and drawing all pay for each one. */
export const MAX_WAITING = 30_000;

/**
 * Maximum bytes reported through `weigh`, summed over all versions of all values. About the size of a maximal trace.
 */
export const MAX_WEIGHT = 500_000_000;

/** Maximum messages that faults on a kind of message hit. A trace lists a fault for each. */
export const MAX_HITS = 50_000;

/** Counting queued messages is slow, so it happens only once in this many steps. */
const STEPS_BETWEEN_COUNTS = 256;

/** The limit that the run has hit, if any. Depends only on the state, so slices and keyframes do not affect it. */
export function limitOf(state: SimulationState): Limit | undefined {
  if (state.events >= MAX_EVENTS) return 'events';
  if (state.weight > MAX_WEIGHT) return 'weight';
  if (state.furtherHits > MAX_HITS) return 'hits';
  return state.steps % STEPS_BETWEEN_COUNTS === 0 && countWaiting(state) > MAX_WAITING ? 'waiting' : undefined;
}

export function tellOverflow(kind: Overflow, at: TrueTime): Bilingual {
  const time = timeText(at);
  return kind === 'flood' ? bilingual(strings.metFlood, time, FLOOD) : bilingual(strings.metLargestNumber, time);
}
