/** Judges how a run differs, for its users, from the run without some change, and finds where that shows. */

import { alreadySays, areSameWords, type Words } from '#say';
import * as strings from '#strings/effects.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { tellWorstCut } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import { type Allowance, extraRun } from '../extra-run.ts';
import { hasGoal, statedMatches, successOf } from '../goal.ts';
import { shortened } from '../moments/moment.ts';
import { type Account, accountOf, accountsOf, type Entry, runOnUntil, toldOutcome } from '../outcome/account.ts';
import { causeOf, firstUndone } from '../outcome/cause.ts';
import { resultOf } from '../outcome/outcome.ts';
import { PROBE } from '../outcome/probe.ts';
import { tellEntries, tellLater } from '../outcome/tell-account.ts';
import type { Evidence } from '../path/path.ts';
import { datedFinding, findingOf } from '../standing.ts';
import { changedResult } from './changed-result.ts';
import { changedMeasures } from './changes.ts';
import { type Change, changedWaits, countIn, endOfJob, lessDoneIn, peerOf } from './compare-work.ts';
import { type Difference, type EffectSummary, isWorse } from './difference.ts';
import { ACTS_AND_INPUTS, haveSame } from './reach-of-change.ts';
import { gainedIn, newFailures } from './work-gained-or-failed.ts';

export interface Comparison {
  readonly difference: Difference;
  readonly now: Account;
  readonly other: Account;
  /** What makes the run better or worse. */
  readonly finding: Finding | undefined;
  /** Damage that only the other run has. */
  readonly avoided: Finding | undefined;
  /** The waits, answers and measures that differ. */
  readonly changes: readonly Change[];
  /** If only one of the runs reaches the goal: whether it is this one. */
  readonly gainsGoal: boolean | undefined;
}

export interface Finding {
  readonly kind: Difference;
  readonly result: Words;
  readonly summary?: EffectSummary | undefined;
  readonly evidence?: Evidence | undefined;
  /** The first job that only this run fails to do. */
  readonly undone?: Job | undefined;
  /** The job whose wait has grown most. */
  readonly slowed?: Job | undefined;
}

/** Both runs must be finished. */
export function* compareRuns(run: Simulation, without: Simulation, allowance?: Allowance): Pieces<Comparison> {
  const [now, other] = yield* accountsOf(run, without, allowance);
  const waits = changedWaits(now, other);
  const measures = (yield* lastingChanges(now, other, allowance)).filter(({ name }) =>
    waits.every((one) => one.name !== name),
  );
  const changes = [...waits, ...changedResult(run, without), ...measures];
  const avoided = ofDamage(other, now);
  const finding =
    ofDamage(now, other) ??
    ofEarlierBreach(now, other) ??
    ofUndone(now, other) ??
    ofChange(now, changes, 'harm') ??
    ofGain(now, other, avoided) ??
    ofChange(now, changes, 'slower') ??
    ofChange(other, changes, 'better');
  const compared = { now, other, finding, avoided, changes, gainsGoal: gainsGoal(run, without) };
  if (finding !== undefined) return { ...compared, difference: finding.kind };
  if (changes.length === 0 && isJudgedAlike(now, other) && (yield* haveSame(ACTS_AND_INPUTS, run.trace, without.trace)))
    return { ...compared, difference: 'none' };
  return { ...compared, difference: yield* differenceOfEquals(run, without) };
}

function gainsGoal(run: Simulation, without: Simulation): boolean | undefined {
  const [now, other] = [run, without].map((one) =>
    statedMatches(one).some(({ situation }) => situation === (successOf(run)?.situation ?? GOAL)),
  );
  return now === other || hasGoal(without) !== hasGoal(run) ? undefined : now;
}

/** For a run that is no better and no worse than the other. */
export function* differenceOfEquals(run: Simulation, without: Simulation): Pieces<Difference> {
  const end = yield* differenceFromFine(run);
  if (!isWorse(end)) return end;
  return isWorse(yield* differenceFromFine(without)) ? 'same' : 'undecided';
}

/** How a run differs from one that ends well. An outcome that only needs more time is judged by running on. */
export function* differenceFromFine(run: Simulation): Pieces<Difference> {
  const result = yield* resultOf(run);
  if (result === 'fine' || result === 'broken') return result;
  const { told, entries, later } = yield* accountOf(run);
  if (result === 'allowed') {
    const isStuck = entries.some(({ status, tally }) => status === 'short' && tally.waiting + tally.abandoned > 0);
    return told?.result === 'allowed' ? 'harm' : isStuck ? 'stuck' : 'refused';
  }
  if (later === undefined || later.verdicts.some(({ holds }) => holds === false)) return 'undecided';
  return (toldOutcome(later)?.result ?? 'fine') === 'fine' ? 'fine' : 'undecided';
}

/** Where both runs do harm, one may merely be ahead of the other when they end. So both go on. */
function* lastingChanges(now: Account, other: Account, allowance: Allowance | undefined): Pieces<readonly Change[]> {
  const changes = changedMeasures(now.run, other.run);
  const isHarm = ({ kind }: Change) => kind === 'harm' || kind === 'better';
  const world = () => passingWorld(other.run, other.run.reached);
  if (
    now.told?.result !== 'allowed' ||
    other.told?.result !== 'allowed' ||
    !changes.some(isHarm) ||
    tellWorstCut(world()) === ''
  )
    return changes;
  const longer = ({ run }: Account) => extraRun(run, { ...run.scenario, duration: runOnUntil(run) }, allowance);
  const run = yield* longer(now);
  const without = yield* longer(other);
  const later = run && without ? changedMeasures(run, without) : changes;
  return changes.filter(
    (one) => !isHarm(one) || later.some(({ name, kind }) => name === one.name && kind === one.kind),
  );
}

/** A broken claim, or harm, that only the first run has. */
function ofDamage(one: Account, other: Account, broken = onlyBrokenIn(one, other)): Finding | undefined {
  const { run, told } = one;
  const entries = lessDoneIn(one, other);
  const missed = entries.length > 0 ? endOfJob(other.run, newFailures(entries, other)[0]?.[1]) : { run, events: [] };
  if (broken !== undefined) {
    const { at, type, claim, events } = broken;
    const summary = { topic: claim, brief: shortened(findingOf(run, broken)), size: 0 };
    const last = at === null || events.some((id) => run.trace.at(id) === at) ? [] : [run.trace.countAt(at) - 1];
    const evidence =
      type === 'safety' ? { run, events: [...events, ...last].sort((a, b) => a - b), isTold: true } : missed;
    const undone = type === 'safety' ? undefined : firstUndone(entries);
    return { kind: 'broken', result: datedFinding(run, broken), summary, evidence, undone };
  }
  if (told?.result !== 'allowed' || other.told?.result === 'allowed' || isBroken(other)) return undefined;
  const amount = tellEntries(entries);
  const summary = { topic: 'outcome', brief: shortened(String(told.text)), size: 0 };
  return {
    kind: 'harm',
    result: joined([told.text, !alreadySays(told.text, amount) && amount]),
    summary,
    evidence: { run, events: [] },
  };
}

/** A fault that breaks the same claim later in the other run does not excuse this breach. */
function ofEarlierBreach(now: Account, other: Account): Finding | undefined {
  // `judgedBeforeFaults` dates a verdict at a fault, so such a time does not show an earlier breach.
  const broken = now.run.verdicts.find(
    ({ holds, at }) => holds === false && now.run.scenario.faults.every((one) => one.at !== at && endOf(one) !== at),
  );
  const later = other.run.verdicts.find(({ claim }) => claim === broken?.claim);
  const { trace } = other.run;
  const isBetween = (id: EventId) => trace.at(id) > (broken?.at ?? 0) && trace.at(id) <= (later?.at ?? 0);
  return later && eventsOfKind(trace, 'fault').some(isBetween) ? ofDamage(now, other, broken) : undefined;
}

function ofUndone(now: Account, other: Account): Finding | undefined {
  const { run, told } = now;
  // A fault that blocks the work also excuses a claim of progress. It then stands in that claim's place.
  const short = ({ entries }: Account) => entries.filter(({ status, work }) => status === 'short' && !work.isOngoing);
  const takesOver = () =>
    (onlyBrokenIn(other, now)?.type ?? 'safety') !== 'safety' &&
    gainedIn(now, other).length === 0 &&
    eventsOfKind(run.trace, 'lost').length > eventsOfKind(other.run.trace, 'lost').length &&
    !areSameWords(causeOf(run, firstUndone(short(now))), causeOf(other.run, firstUndone(short(other))));
  const less = lessDoneIn(now, other);
  const entries = less.length === 0 && takesOver() ? short(now) : less;
  if (entries.length === 0) return undefined;
  const more = (...statuses: Job['status'][]) =>
    entries.reduce((sum, one) => sum + countIn(one, statuses) - countIn(peerOf(one, other), statuses), 0);
  const amount = tellEntries(entries);
  const [job = firstUndone(entries), peer] = newFailures(entries, other)[0] ?? [];
  return {
    kind: more('refused') > more('waiting', 'abandoned') ? 'refused' : 'stuck',
    result: joined([amount, entries.some(hasLateJob) && tellLater(now, entries)]),
    evidence: job?.status === 'refused' ? endOfJob(run, job) : endOfJob(peer ? other.run : run, peer ?? job),
    undone: job,
    summary: {
      topic: entries.map(({ work }) => work.id).join(),
      brief: entries[0]?.work.id === PROBE ? strings.outOfService : String(amount),
      safe: entries.length === 1 && !isBroken(now) && told?.result === 'fine' ? told.safe?.toString() : undefined,
      size: more('refused', 'waiting', 'abandoned'),
    },
  };
}

function hasLateJob({ undone, jobs }: Entry): boolean {
  return undone.keys().some((key) => jobs.get(key)?.status === 'done');
}

/** The main change of this kind, which shows in the run of `account`. */
function ofChange(
  { run }: Account,
  changes: readonly Change[],
  kind: 'harm' | 'slower' | 'better',
): Finding | undefined {
  const sizeOf = ({ summary }: Change) => Math.abs(summary?.size ?? 0);
  const all = changes.filter((one) => one.kind === kind);
  const [largest] = all.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  // A protocol lists its most telling harm first.
  const told = kind === 'slower' ? largest : all[0];
  if (told === undefined) return undefined;
  const { text, evidence = { run, events: [] }, job } = told;
  return { kind, result: text, summary: largest?.summary, evidence, slowed: job };
}

function ofGain(now: Account, other: Account, avoided: Finding | undefined): Finding | undefined {
  if (avoided !== undefined && !isBroken(now) && !isUnjudged(now, other)) {
    const summary = { topic: 'damage', brief: strings.avoidsDamage, size: 0 };
    return { kind: 'better', result: tellAvoided(avoided), summary, evidence: avoided.evidence };
  }
  const entries = gainedIn(now, other);
  if (entries.length === 0) return undefined;
  const peers = entries.flatMap((one) => peerOf(one, now) ?? []);
  const done = tellEntries(peers);
  return {
    kind: 'better',
    result: joined([done, peers.some(hasLateJob) && tellLater(now, peers), strings.withoutIt(tellEntries(entries))]),
    summary: { topic: 'damage', brief: (now.status === 'done' && String(done)) || strings.lessUndone, size: 0 },
    evidence: endOfJob(now.run, newFailures(entries, now)[0]?.[1]),
  };
}

/** A fault can put a run outside a claim's assumptions. The same thing may then happen without being judged. */
export function isUnjudged(now: Account, other: Account): boolean {
  const { run, told, status } = now;
  const broken = onlyBrokenIn(other, now);
  const isUpheld = run.verdicts.some(({ claim, holds }) => claim === broken?.claim && holds === true);
  if (broken === undefined) return false;
  return (
    (told?.result === 'allowed' &&
      (!isUpheld || told.risk !== undefined || areSameWords(told.text, other.told?.text))) ||
    (broken.type !== 'safety' && status === 'short')
  );
}

export function tellAvoided({ kind, result }: Finding): Words {
  return kind === 'broken' ? strings.savesClaim(result) : strings.withoutIt(result);
}

function isJudgedAlike(now: Account, other: Account): boolean {
  const judged = ({ run, entries }: Account) => [
    run.verdicts
      .filter(
        ({ claim }) =>
          other.run.verdicts.some((one) => one.claim === claim) && now.run.verdicts.some((one) => one.claim === claim),
      )
      .map(({ holds }) => holds),
    entries.flatMap(({ work, tally }) => (work.id === PROBE ? [] : [tally])),
  ];
  return isSame(judged(now), judged(other));
}

export function goesWrong(account: Account): boolean {
  return isBroken(account) || account.told?.result === 'allowed' || account.status === 'short';
}

export function isBroken({ run }: Account): boolean {
  return run.verdicts.some(({ holds }) => holds === false);
}

export function onlyBrokenIn({ run }: Account, other: Account): Verdict | undefined {
  const isShared = (claim: string) => other.run.verdicts.some((one) => one.claim === claim && one.holds === false);
  return run.verdicts.find(({ claim, holds }) => holds === false && !isShared(claim));
}

/** Whether the other run has flaws, and this one has neither dropped one nor replaced its rule. */
export function keepsFlaws({ scenario, protocol }: Simulation, without: Simulation): boolean {
  const flaws = protocol.flaws.filter(({ id }) => without.scenario.flaws.includes(id));
  return (
    flaws.length > 0 &&
    flaws.every(
      ({ id, changes = {} }) =>
        scenario.flaws.includes(id) && Object.keys(changes).every((rule) => !scenario.rules?.[rule]),
    )
  );
}
