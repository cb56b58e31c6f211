/** What a run does not show, although a query would answer "no" or 0. */

import { eventOf } from '../../core/scenario/query/find-events.ts';
import { eventsOfTerm, type Phrase, type Quantity, type Query, termsOf } from '../../core/scenario/query/query.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { MAX_MATCHES } from '../../core/sim/engine/watch.ts';
import { isStated } from '../../core/sim/goal/goal.ts';
import { shownClaims } from '../standing.ts';

/** Whether the query names a claim that the run lacks, does not promise or leaves undecided. */
export function lacksVerdict(run: Simulation, query: Query): boolean {
  const parts = termsOf(query).flatMap((term) => [term, ...eventsOfTerm(term)]);
  return parts.some((part) => {
    if (!('claim' in part) || part.claim === undefined) return false;
    const shown = shownClaims(run).find(({ verdict }) => verdict.claim === part.claim);
    // An undecided claim is known not to be upheld.
    return !shown || shown.standing === 'inapplicable' || (shown.verdict.holds === null && part.kind !== 'upheld');
  });
}

/** Whether the query asks about all claims, and one without a verdict could change the answer. */
export function overlooksClaim({ verdicts }: Simulation, query: Query): boolean {
  const has = (wanted: boolean | null) => verdicts.some(({ holds }) => holds === wanted);
  return termsOf(query).some(({ kind }) => kind === 'claims') && has(null) && !has(false);
}

/** A gap needs two events. A run stops recording situations when it has many. */
export function isUnmeasured(run: Simulation, term: Phrase | Quantity): boolean {
  if (term.kind === 'gap') return eventOf(run, { kind: 'nth', place: 2, events: term.events }) === undefined;
  if (term.kind !== 'situation' || run.matches.some(({ situation }) => situation === term.situation)) return false;
  const known = run.protocol.situations.find(({ id }) => id === term.situation);
  return known === undefined || (run.matches.length >= MAX_MATCHES && !isStated(known));
}
