/** The sentence that leads from a change to its result, or says why there is none. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { hitsMany } from '../../core/sim/staging/written.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { ACTS, haveSame } from '../effects/reach-of-change.ts';
import type { Path } from '../path/path.ts';
import { whyOf } from '../why/why.ts';
import { tellFirstHit } from './first-hit.ts';
import { beginOf } from './other-lines.ts';
import { reasonFor, tellNoArrival } from './reasons.ts';
import { whyUnused } from './settings.ts';

/** In letters. A reaction that does not fit is left to the path: by itself it would seem to be the cause. */
const LONGEST_LEAD = 190;

export function* whyNothing(
  run: Simulation,
  before: Simulation,
  faults: readonly number[],
): Pieces<string | undefined> {
  const [index, second] = faults;
  if (index === undefined) return yield* whyUnused(run, before);
  if (second !== undefined) return undefined;
  if (beginOf(run, index) === undefined) return tellFirstHit(run, index);
  return tellNoArrival(run, before, index) ?? reasonFor(run, index, true) ?? whyOf(run, before, faults, true)?.text;
}

/** The protocol's own reason if it has one, and else the start of the path. */
export function* tellLead(comparison: Comparison, faults: readonly number[], steps: Path['steps']): Pieces<string> {
  const { difference, now, other, finding, changes } = comparison;
  const why = (isTolerated: boolean) => whyOf(now.run, other.run, faults, isTolerated)?.text;
  const reason = isWorse(difference) ? why(false) : difference === 'fine' && why(true);
  if (reason) return reason;
  const end = difference === 'slower' && why(true);
  // Of several faults, none is singled out. Each has its own line.
  if (faults.length > 1) return end || '';
  const fault = now.run.scenario.faults[faults[0] ?? -1];
  const [first = '', second = ''] = steps.map(({ text }) => text);
  // The name of a fault on one message or timer says what it hits.
  const isNamed = fault !== undefined && (fault.kind === 'trigger' || 'message' in fault) && !hitsMany(fault);
  const hit = fault ? firstSentences(first, 1) : first;
  const start = isNamed ? '' : hit;
  if (!isWorse(difference) && (yield* haveSame(ACTS, now.run.trace, other.run.trace)))
    return joined([start, strings.nobodyReacts]);
  // A result without events of its own, such as a count, has no way that leads to it.
  const leadsThere = finding ? Boolean(finding.evidence?.events.length) : difference === 'fine' && changes.length === 0;
  const reaction = leadsThere ? second : '';
  if (!reaction && !end) return fault?.kind === 'delay' || now.run.trace.streams ? hit : start;
  const both = joined([start, reaction, end].filter(Boolean).slice(-2));
  return both.length <= LONGEST_LEAD ? both : end || hit;
}
