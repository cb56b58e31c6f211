/** What a run's changed rules cost it, beside the same run with the original ones (docs/changing-rules.md). */

import type { Words } from '#say';
import * as strings from '#strings/decisions.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import { hasDeparted, NEVER } from '../../core/sim/changes/first-departures.ts';
import { withOriginalRules } from '../../core/sim/changes/rule-changes.ts';
import { changedRuleIds } from '../../core/sim/changes/rule-lines.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isUnresolved } from '../../core/sim/staging/written.ts';
import { changedMeasures } from '../effects/changes.ts';
import { changedWaits, countIn, lessDoneIn, peerOf } from '../effects/compare-work.ts';
import { extraRun } from '../extra-run.ts';
import { endsHeld } from '../goal.ts';
import { firstBroken } from '../standing.ts';
import { type Account, type Entry, plannedAccountOf } from './account.ts';
import { tellEntries } from './tell-account.ts';

export interface Loss {
  /** `work`: it is never done. `cost`: there is other damage, or the work takes more time or messages. */
  readonly kind: 'work' | 'cost';
  /** The id of the work, or the name of what was measured. */
  readonly id: string;
  /** What the outcome says of it anyway. */
  readonly fact: Words;
  readonly comparison: Words;
}

/** More messages are a cost from this factor on, and from this many. */
const MORE_MESSAGES = { factor: 1.5, count: 4 };

/** undefined: it costs too much. */
export function* originalRun(run: Simulation): Pieces<Simulation | undefined> {
  return hasDeparted(run) ? yield* extraRun(run, withOriginalRules(run.scenario, run.protocol)) : run;
}

/** The worst way, apart from claims, in which the first run does worse than the other. */
export function* lossBeside(run: Simulation, other: Simulation | undefined): Pieces<Loss | undefined> {
  if (other === undefined || other === run || run.status !== 'finished' || run.overflow || endsHeld(run))
    return undefined;
  const now = yield* plannedAccountOf(run);
  const before = yield* plannedAccountOf(other);
  const entry = lessDoneIn(now, before).find((one) => isNeverDone(one, now, before));
  if (entry === undefined) return costBeside(now, before);
  const peer = peerOf(entry, before);
  const comparison = !peer
    ? strings.notWithOriginal
    : peer.tally.waiting > 0
      ? strings.originalDoesMore
      : strings.withOriginal(tellEntries([peer]));
  return {
    kind: 'work',
    id: entry.work.id,
    fact: tellEntries([entry]),
    comparison: joined([comparison, firstBroken(other) && strings.originalBreaks]),
  };
}

/** Two runs have different ongoing jobs, so a few more failures among them are chance. */
function isNeverDone(entry: Entry, { later }: Account, other: Account): boolean {
  const failed = countIn(entry, later ? ['refused', 'abandoned', 'waiting'] : ['refused', 'abandoned']);
  const peer = peerOf(entry, other);
  // A request whose condition never came true was not sent, so the other run does not show that it would be done.
  if (!peer && other.run.scenario.workload.some(isUnresolved)) return false;
  const usual = countIn(peer, ['refused', 'abandoned', 'waiting']);
  const [done = 0, usuallyDone = 0] = [entry, peer].map((one) => countIn(one, ['done']));
  if (entry.work.isOngoing || !peer) return failed > 2 * usual || (failed > 0 && 2 * done < usuallyDone);
  return failed > usual && done < usuallyDone;
}

function costBeside(now: Account, before: Account): Loss | undefined {
  const cost = (id: string, comparison: Words, fact: Words = ''): Loss => ({ kind: 'cost', id, fact, comparison });
  const changes = [...changedMeasures(now.run, before.run), ...changedWaits(now, before)];
  const [harm, delay] = ['harm', 'slower'].map((wanted) => changes.find(({ kind }) => kind === wanted));
  // A rule that avoids a harm may pay for that with time or messages.
  const avoidsHarm = firstBroken(before.run) || (before.told?.result === 'allowed' && now.told?.result === 'fine');
  if (!harm && avoidsHarm) return undefined;
  if (!harm && now.told?.result === 'allowed' && before.told?.result !== 'allowed')
    return cost('outcome', strings.notWithOriginal, now.told.text);
  const worse = harm ?? delay;
  if (worse !== undefined) return cost(worse.name, strings.besideOriginal(worse.summary?.brief ?? worse.text));
  const [sent = 0, usual = 0] = [now, before].map(({ run }) => eventsOfKind(run.trace, 'send').length);
  const sendsMore = sent >= Math.max(usual * MORE_MESSAGES.factor, usual + MORE_MESSAGES.count);
  return sendsMore && before.status === 'done' ? cost('messages', strings.moreMessages(sent, usual)) : undefined;
}

/** Names the changed rules that this run does not put to the test. */
export function tellUntested({ scenario, departures }: Simulation): Words {
  const unused = changedRuleIds(scenario).filter((id) => departures[id] === undefined);
  const alike = changedRuleIds(scenario).filter((id) => departures[id] === NEVER);
  return joined([...unused.map(strings.neverUsed), ...alike.map(strings.decidesAlike)]);
}
