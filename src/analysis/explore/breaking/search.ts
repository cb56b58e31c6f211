/** The search for a short run that breaks because of a scenario's changed rules (docs/dev/adr/search.md). */
import { present } from '../../../core/base/assert.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { type Sharing, shareOut } from '../search.ts';
import { QUICK_STRATEGIES, shrinkWhile } from '../shrink.ts';
import type { Found } from '../target.ts';
import { blamedHit, type Failure, failureOf, isSure, RANK, runOf } from './blame.ts';
import { type Breaking, breakingTries, type Lead } from './tries.ts';

/** How far a search has come. A longer one goes on from there. */
export interface Standing {
  readonly tried: number;
  readonly lead: Lead | undefined;
}

export const NOT_BEGUN: Standing = { tried: 0, lead: undefined };

/** The time limit of the page's first search. */
export const FIRST_SECONDS = 10;
/** Shrinking ends after this many events, because each attempt at a flood is slow. */
const SHRINK_EVENTS = 200_000;
/** Judging a loss costs about this many runs, because it and its original both go on. */
const RUNS_FOR_LOSS = 6;

/** The first lead from `first` up to, but without, `end`, perhaps on another thread. */
type LeadSearcher = (first: number, end: number, toBeat: Lead | undefined) => Promise<Lead | undefined>;

/** Yields at each worse failure, up to a harm or a kept run. If a limit of `sharing` comes first, it yields once more there. */
export async function* findLeads(
  searchers: readonly LeadSearcher[],
  sharing: Sharing,
  from = NOT_BEGUN,
): AsyncGenerator<Standing> {
  if (from.tried === 0) {
    // The first try does not count towards the time limit, because a slow machine may need all the time to start its workers.
    const own = { tried: 1, lead: await present(searchers[0], 'searcher')(0, 1, undefined) };
    if (own.lead !== undefined) yield own;
    sharing.onProgress(1);
    if (own.lead?.rank !== RANK.harm && !own.lead?.isKept) yield* findLeads(searchers, sharing, own);
    return;
  }
  const deadline = sharing.now() + sharing.seconds * 1000;
  const leads = new Map<number | undefined, Lead>();
  let { tried } = from;
  const offset = await shareOut(
    searchers.map((search) => async (first, end) => {
      const lead = await search(from.tried + first, from.tried + end, from.lead);
      if (lead !== undefined) leads.set(lead.position - from.tried, lead);
      return lead && lead.position - from.tried;
    }),
    {
      ...sharing,
      count: sharing.count - from.tried,
      onProgress(more) {
        tried = from.tried + more;
        sharing.onProgress(tried);
      },
    },
  );
  const lead = leads.get(offset);
  const standing = lead === undefined ? { tried, lead: from.lead } : { tried: lead.position + 1, lead };
  yield standing;
  if (lead === undefined || lead.rank === RANK.harm) return;
  yield* findLeads(searchers, { ...sharing, seconds: (deadline - sharing.now()) / 1000 }, standing);
}

/** One thread's part of the search. */
export function createBreaker(breaking: Breaking) {
  const { protocol } = breaking;
  const tries = breakingTries(breaking);
  const firstLead: LeadSearcher = async (first, end, before) => {
    for (let position = first; position < end; position += 1) {
      const lead = tries(position, before);
      if (lead !== undefined) return lead;
    }
    return undefined;
  };
  return { firstLead, shortRun: (lead: Lead) => shortRun(lead, protocol) };
}

export function shortRun({ scenario, rank, isKept }: Lead, protocol: ProtocolDefinition): Found {
  const failure = present(failureOf(runOf(scenario, protocol), rank - 1), 'failure of the lead');
  return isKept ? failure : shrunk(failure, protocol);
}

function shrunk(failure: Failure, protocol: ProtocolDefinition): Found {
  const isNoLuck = (found: Found) => isSure({ ...failure, ...found });
  // Testing a stall for luck takes many runs, so at first only the result is tested.
  const quick = smallest(failure, protocol, () => true);
  return isNoLuck(quick) ? quick : smallest(failure, protocol, isNoLuck);
}

function smallest(found: Found, protocol: ProtocolDefinition, counts: (found: Found) => boolean): Found {
  const { target } = found.hit;
  let events = 0;
  const attempts = shrinkWhile(found, protocol, QUICK_STRATEGIES, (scenario) => {
    // A part of an initial state may be one that no run leads to.
    const isPart = scenario.initial !== found.scenario.initial && Object.keys(scenario.initial).length > 0;
    // One replica alone shows nothing about replication.
    const isAlone = scenario.processes.length === 1 && found.scenario.processes.length > 1;
    if (isPart || isAlone || events > SHRINK_EVENTS) return undefined;
    const run = runOf(scenario, protocol, target);
    events += run.trace.length * (target.kind === 'claim' ? 1 : RUNS_FOR_LOSS);
    const hit = blamedHit(run, target);
    return hit && counts({ scenario, hit }) ? hit : undefined;
  });
  return atOnce(attempts);
}
