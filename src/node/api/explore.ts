/** Searches seeds and faults for a run that shows a target, and shrinks that run. */

import { canUseOtherScenario, counterexamplesFor } from '../../analysis/explore/breaking/bases.ts';
import { RANK } from '../../analysis/explore/breaking/blame.ts';
import { NOT_BEGUN, shortRun } from '../../analysis/explore/breaking/search.ts';
import type { Search } from '../../analysis/explore/search.ts';
import { shrink } from '../../analysis/explore/shrink.ts';
import { ADDABLE, type AddableKind, aimedSpace, USUAL_SPACE } from '../../analysis/explore/space.ts';
import { storyOf } from '../../analysis/explore/story.ts';
import {
  type Found,
  isGoal,
  safetyClaimsOf,
  type Target,
  targetNamed,
  targetsOf,
} from '../../analysis/explore/target.ts';
import { situationNamed } from '../../analysis/verify/never.ts';
import { encodeLink } from '../../core/scenario/link/link.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import { misfitOf } from '../../core/sim/goal/goal-situation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { loadMistakeRuns } from '../../protocols/mistake-runs.ts';
import { findHit, findLead } from './explore-threads.ts';
import { doubtsNote } from './goal-answer.ts';
import { OptionError } from './input-error.ts';
import type { Opened } from './open-scenario.ts';
import { readBoolean, readCount, readNumber, type Unchecked } from './options.ts';
import { asFlag, readSeeds, readShard, readWorkers } from './sharing-options.ts';
import type { ExploreOptions, ExploreResult } from './types.ts';

export const EXPLORE_OPTIONS = ['find', 'seeds', 'shard', 'faults', 'kinds', 'delays', 'seconds', 'workers'] as const;
type Options = Unchecked<(typeof EXPLORE_OPTIONS)[number]>;

const MAX_FAULTS = 20;
/** With any of these, a search keeps to the given scenario. */
const RESTRICTIONS = ['seeds', 'shard', 'faults', 'kinds', 'delays'] as const;
/** The part of the time for failures that a changed rule causes. The rest finds those of a flaw or an option. */
const SHARE_OF_CHANGE = 0.75;

export async function exploreScenario(
  opened: Opened,
  options: Options,
  onProgress?: ExploreOptions['onProgress'],
): Promise<ExploreResult | null> {
  const { scenario: base, protocol } = opened;
  const seconds = readNumber(options.seconds, 'seconds', 0, 86_400);
  const threads = readWorkers(options.workers);
  const targets = readTargets(options, protocol);
  const isForGoal = isGoal(targets, protocol);
  const isOfChange = canUseOtherScenario(base, targets) && RESTRICTIONS.every((name) => options[name] === undefined);
  const triesOwn = isForGoal && options.seeds === undefined && seconds === undefined;
  const first = isOfChange
    ? [base, ...counterexamplesFor(base, await loadMistakeRuns(protocol))]
    : triesOwn
      ? [base]
      : [];
  const search = { base, first, protocol, targets, space: readSpace(options, opened), shard: readShard(options.shard) };
  if (isForGoal && misfitOf(protocol) !== undefined) return null;
  const share = isOfChange && options.find === undefined ? SHARE_OF_CHANGE : 0;
  const effort = (part: number) => ({ seconds: part * (seconds ?? Number.POSITIVE_INFINITY), threads, onProgress });
  const { lead, tried } = share > 0 ? await findLead(search, effort(share)) : NOT_BEGUN;
  const isSettled = lead !== undefined && (lead.isKept || lead.rank >= RANK.invariant);
  const found = isSettled ? undefined : await findHit(search, effort(1 - share), tried);
  if (found === undefined) return lead ? resultOf(shortRun(lead, protocol), protocol) : null;
  let smallest = found;
  for (const step of shrink(found, protocol, found.hit.target)) {
    smallest = step.smallest;
    onProgress?.({ phase: 'shrinking', tried: step.attempts });
  }
  return resultOf(smallest, protocol);
}

function resultOf({ scenario, hit }: Found, protocol: ProtocolDefinition): ExploreResult {
  const { trace } = hit.simulation;
  const story = storyOf(trace, scenario.faults, hit.events).map((id) => trace.event(id));
  const isLoss = hit.target.kind === 'work' || hit.target.kind === 'cost';
  const note = isLoss ? hit.message : doubtsNote(hit);
  return {
    ...(note && { note }),
    found: hit.target.id,
    at: hit.at,
    message: hit.message,
    scenario: printText(scenario, protocol),
    link: encodeLink(scenario, protocol, { at: hit.at }),
    // A copy: payloads are shared with the protocol, and the caller may change them.
    story: JSON.parse(JSON.stringify(story)),
  };
}

function readTargets({ find, seconds }: Options, protocol: ProtocolDefinition): readonly Target[] {
  if ((find ?? GOAL) === GOAL && situationNamed(protocol, GOAL)?.goal) return [targetNamed(protocol, GOAL)];
  const claims = safetyClaimsOf(protocol);
  if (find === undefined && seconds !== undefined && claims.length > 0) return claims;
  const targets = targetsOf(protocol);
  const ids = targets.map(({ id }) => id).join(', ');
  if (typeof find !== 'string') throw new OptionError('find', `find takes what to look for: ${ids}`);
  const target = targets.find(({ id }) => id === find);
  if (target !== undefined) return [target];
  throw new OptionError('find', `find: "${find}" is no claim or situation of ${protocol.id} (${ids})`);
}

function readSpace(
  { seeds, seconds, faults, kinds, delays }: Options,
  { scenario, protocol }: Opened,
): Search['space'] {
  const isAimed = seconds !== undefined && seeds === undefined;
  const usual = isAimed
    ? aimedSpace(scenario, protocol)
    : { ...USUAL_SPACE, seeds: readSeeds(seeds === undefined ? USUAL_SPACE.seeds : seeds) };
  return {
    ...usual,
    faults: readCount(faults, 'faults', 0, isAimed ? usual.faults : MAX_FAULTS) ?? usual.faults,
    kinds: asFlag(kinds === undefined ? usual.kinds : kinds, ',')
      .split(',')
      .filter((kind) => kind !== '')
      .map(readKind),
    delays: readBoolean(delays, 'delays'),
  };
}

function readKind(name: string): AddableKind {
  const kind = ADDABLE.find((other) => other === name);
  if (kind !== undefined) return kind;
  throw new OptionError('kinds', `kinds: "${name}" is no kind of fault that can be added (${ADDABLE.join(', ')})`);
}
