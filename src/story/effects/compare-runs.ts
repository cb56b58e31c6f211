/** Judges how a run differs, for its users, from the run without some change, and finds where that shows. */

import * as strings from '#strings/effects.ts';
import { present } from '../../core/base/assert.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import { tellWorstCut } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { type Allowance, extraRun } from '../extra-run.ts';
import { hasGoal, statedMatches, successOf } from '../goal.ts';
import { shortened } from '../moments/moment.ts';
import { type Account, accountOf, type Entry, runOnUntil } from '../outcome/account.ts';
import { causeOf, firstUndone } from '../outcome/cause.ts';
import { PROBE } from '../outcome/probe.ts';
import { tellEntries, tellLater } from '../outcome/tell-account.ts';
import type { Evidence } from '../path/path.ts';
import { datedFinding, findingOf } from '../standing.ts';
import { changedResult } from './changed-result.ts';
import { changedMeasures } from './changes.ts';
import { type Change, changedWaits, countIn, endOfJob, lessDoneIn, peerOf } from './compare-work.ts';
import type { Effect, EffectSummary, EffectVerdict } from './effect.ts';
import { ACTS_AND_INPUTS, haveSame } from './reach-of-change.ts';
import { gainedIn, newFailures } from './work-gained-or-failed.ts';

export interface Comparison extends Pick<Effect, 'kind' | 'verdict' | 'result'> {
  readonly summary?: EffectSummary | undefined;
  readonly evidence?: Evidence | undefined;
  /** The first job that only this run fails to do. */
  readonly undone?: Job | undefined;
  /** What the other run does instead. */
  readonly remark?: string | undefined;
  /** The other run has damage that this one lacks. */
  readonly isHiding?: boolean;
}

type Found = Omit<Comparison, 'verdict'> & Partial<Comparison>;

interface Settings {
  readonly allowance?: Allowance | undefined;
  /** The change may be meant to improve the run, as an option or a restart is. A fault never improves it. */
  readonly mayImprove?: boolean;
}

/** Both runs must be finished. */
export function* compareRuns(run: Simulation, without: Simulation, settings?: Settings): Pieces<Comparison> {
  const found = yield* compareWork(run, without, settings);
  const [now, other] = [run, without].map((one) =>
    statedMatches(one).some(({ situation }) => situation === (successOf(run)?.situation ?? GOAL)),
  );
  if (now === other || hasGoal(without) !== hasGoal(run)) return found;
  const goal = now ? strings.goalNeedsIt : strings.goalWithoutIt;
  // Where the work does not differ, the goal is the only news.
  const isPlain = found.kind === 'absorbed' || found.kind === 'none';
  return isPlain ? { ...found, verdict: 'goal', result: goal } : { ...found, result: joined([found.result, goal]) };
}

function* compareWork(
  run: Simulation,
  without: Simulation,
  { allowance, mayImprove = false }: Settings = {},
): Pieces<Comparison> {
  const now = yield* accountOf(run);
  const other = yield* accountOf(without, allowance);
  const waits = changedWaits(now, other);
  const measures = (yield* lastingChanges(now, other, allowance)).filter(({ name }) =>
    waits.every((one) => one.name !== name),
  );
  const changes = [...waits, ...changedResult(run, without), ...measures];
  const avoided = ofDamage(other, now);

  const slower = ofChange(now, changes, 'slower');
  const loss =
    ofDamage(now, other) ?? ofEarlierBreach(now, other) ?? ofUndone(now, other) ?? ofChange(now, changes, 'harm');
  if (loss !== undefined) {
    const remark = avoided
      ? tellAvoided(now, other, avoided)
      : loss.remark || (loss.verdict === 'outage' ? slower?.result : '');
    return { verdict: loss.kind, ...loss, remark, isHiding: avoided !== undefined };
  }

  const gain = ofGain(now, other, avoided) ?? (slower ? undefined : ofChange(other, changes, 'better'));
  const rest = tellRest(now, other);
  const anyway =
    goesWrong(now) &&
    (avoided || !goesWrong(other) ? rest : (isBroken(now) || now.told?.result === 'harm') && strings.harmAnyway);
  if (gain !== undefined) {
    const result = joined([
      gain.result,
      slower && strings.withIt(slower.result),
      goesWrong(now) && strings.stillGoesWrong,
    ]);
    const isStillFlawed = avoided?.kind === 'broken' && keepsFlaws(run, without);
    return { ...gain, verdict: mayImprove && !isStillFlawed ? 'better' : 'hides', result, isHiding: true };
  }
  if (slower !== undefined) {
    const less = measures.find(({ summary }) => summary?.topic && summary.size < 0)?.text;
    return { ...slower, verdict: 'slower', result: joined([slower.result, less, anyway]) };
  }
  const faster = mayImprove && !isBroken(now) && changes.find(({ kind }) => kind === 'faster');
  if (faster) return { ...faster, kind: 'better', verdict: 'faster', result: joined([faster.text, anyway]) };
  if (changes.length === 0 && isJudgedAlike(now, other) && (yield* haveSame(ACTS_AND_INPUTS, run.trace, without.trace)))
    return { kind: 'none', verdict: 'none', result: strings.nothingChanges };
  // A count of harm that differs too little for a verdict would read as one.
  const change = changes.find(({ kind, summary }) => (kind === 'absorbed' && !summary?.topic) || kind === 'faster');
  return {
    kind: 'absorbed',
    verdict: verdictOfEqual(now, other, mayImprove),
    result: joined([!isBroken(now) && now.told?.result !== 'harm' && change?.text, rest]),
    evidence: change?.kind === 'faster' ? undefined : change?.evidence,
  };
}

function verdictOfEqual(now: Account, other: Account, mayImprove: boolean): EffectVerdict {
  if (goesWrong(now)) return goesWrong(other) ? 'fails-anyway' : 'undecided';
  if (goesWrong(other)) return mayImprove ? 'better' : 'hides';
  if (now.told?.result === 'open' || (now.status === 'pending' && now.later === undefined)) return 'undecided';
  return mayImprove ? 'same' : 'absorbed';
}

/** Where both runs do harm, one may merely be ahead of the other when they end. So both go on. */
function* lastingChanges(now: Account, other: Account, allowance: Allowance | undefined): Pieces<readonly Change[]> {
  const changes = changedMeasures(now.run, other.run);
  const isHarm = ({ kind }: Change) => kind === 'harm' || kind === 'better';
  const world = () => passingWorld(other.run, other.run.reached);
  if (
    now.told?.result !== 'harm' ||
    other.told?.result !== 'harm' ||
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
function ofDamage(one: Account, other: Account, broken = onlyBrokenIn(one, other)): Found | undefined {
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
    const remark = other.told?.result === 'harm' ? strings.withoutIt(other.told.text) : '';
    return { kind: 'broken', result: datedFinding(run, broken), summary, evidence, undone, remark };
  }
  if (told?.result !== 'harm' || other.told?.result === 'harm' || isBroken(other)) return undefined;
  const amount = tellEntries(entries);
  const summary = { topic: 'outcome', brief: shortened(told.text), size: 0 };
  return {
    kind: 'harm',
    result: joined([told.text, !told.text.includes(amount) && amount]),
    summary,
    evidence: { run, events: [] },
  };
}

/** A fault that breaks the same claim later in the other run does not excuse this breach. */
function ofEarlierBreach(now: Account, other: Account): Found | undefined {
  // `judgedBeforeFaults` dates a verdict at a fault, so such a time does not show an earlier breach.
  const broken = now.run.verdicts.find(
    ({ holds, at }) => holds === false && now.run.scenario.faults.every((one) => one.at !== at && endOf(one) !== at),
  );
  const later = other.run.verdicts.find(({ claim }) => claim === broken?.claim);
  const { trace } = other.run;
  const isBetween = (id: EventId) => trace.at(id) > (broken?.at ?? 0) && trace.at(id) <= (later?.at ?? 0);
  const damage = later && eventsOfKind(trace, 'fault').some(isBetween) ? ofDamage(now, other, broken) : undefined;
  return later && damage && { ...damage, remark: strings.breaksAlike(datedFinding(other.run, later)) };
}

function ofUndone(now: Account, other: Account): Found | undefined {
  const { run, told } = now;
  // A fault that blocks the work also excuses a claim of progress. It then stands in that claim's place.
  const short = ({ entries }: Account) => entries.filter(({ status, work }) => status === 'short' && !work.isOngoing);
  const takesOver = () =>
    (onlyBrokenIn(other, now)?.type ?? 'safety') !== 'safety' &&
    gainedIn(now, other).length === 0 &&
    eventsOfKind(run.trace, 'lost').length > eventsOfKind(other.run.trace, 'lost').length &&
    causeOf(run, firstUndone(short(now))) !== causeOf(other.run, firstUndone(short(other)));
  const less = lessDoneIn(now, other);
  const entries = less.length === 0 && takesOver() ? short(now) : less;
  if (entries.length === 0) return undefined;
  const more = (...statuses: Job['status'][]) =>
    entries.reduce((sum, one) => sum + countIn(one, statuses) - countIn(peerOf(one, other), statuses), 0);
  const amount = tellEntries(entries);
  // The verdict rests on how the work stands after running on, so work that is only late there is not held against it.
  const peers = entries.flatMap((one) => peerOf(one, other) ?? []);
  const before = tellEntries(peers.filter((one) => one.status === 'short' && !hasLateJob(one)));
  const [job = firstUndone(entries), peer] = newFailures(entries, other)[0] ?? [];
  return {
    kind: more('refused') > more('waiting', 'abandoned') ? 'refused' : 'stuck',
    result: joined([amount, entries.some(hasLateJob) && tellLater(now, entries)]),
    // Nobody has asked for this work yet.
    ...(job?.from === run.reached && job.process === undefined && { verdict: 'outage' }),
    remark:
      before !== '' && before !== amount
        ? strings.withoutIt(before)
        : peers.some(({ status }) => status === 'short')
          ? strings.harmAnyway
          : '',
    evidence: job?.status === 'refused' ? endOfJob(run, job) : endOfJob(peer ? other.run : run, peer ?? job),
    undone: job,
    summary: {
      topic: entries.map(({ work }) => work.id).join(),
      brief: entries[0]?.work.id === PROBE ? strings.outOfService : amount,
      safe: entries.length === 1 && !isBroken(now) && told?.result === 'fine' ? told.safe : undefined,
      size: more('refused', 'waiting', 'abandoned'),
    },
  };
}

function hasLateJob({ undone, jobs }: Entry): boolean {
  return [...undone.keys()].some((key) => jobs.get(key)?.status === 'done');
}

/** The main change of this kind, which shows in the run of `account`. */
function ofChange({ run }: Account, changes: readonly Change[], kind: 'harm' | 'slower' | 'better'): Found | undefined {
  const sizeOf = ({ summary }: Change) => Math.abs(summary?.size ?? 0);
  const all = changes.filter((one) => one.kind === kind);
  const [largest] = all.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  // A protocol lists its most telling harm first.
  const told = kind === 'slower' ? largest : all[0];
  return told && { kind, result: told.text, summary: largest?.summary, evidence: told.evidence ?? { run, events: [] } };
}

function ofGain(now: Account, other: Account, avoided: Found | undefined): Found | undefined {
  if (avoided !== undefined && !isBroken(now) && !isUnjudged(now, other)) {
    const summary = { topic: 'damage', brief: strings.avoidsDamage, size: 0 };
    return { kind: 'better', result: tellAvoided(now, other, avoided), summary, evidence: avoided.evidence };
  }
  const entries = gainedIn(now, other);
  if (entries.length === 0) return undefined;
  const peers = entries.flatMap((one) => peerOf(one, now) ?? []);
  const done = tellEntries(peers);
  return {
    kind: 'better',
    result: joined([done, peers.some(hasLateJob) && tellLater(now, peers), strings.withoutIt(tellEntries(entries))]),
    summary: { topic: 'damage', brief: (now.status === 'done' && done) || strings.lessUndone, size: 0 },
    evidence: endOfJob(now.run, newFailures(entries, now)[0]?.[1]),
  };
}

/** A fault can put a run outside a claim's assumptions. The same thing may then happen without being judged. */
function isUnjudged(now: Account, other: Account): boolean {
  const { run, told, status } = now;
  const broken = onlyBrokenIn(other, now);
  const isUpheld = run.verdicts.some(({ claim, holds }) => claim === broken?.claim && holds === true);
  if (broken === undefined) return false;
  return (
    (told?.result === 'harm' && (!isUpheld || told.text === other.told?.text)) ||
    (broken.type !== 'safety' && status === 'short')
  );
}

function tellAvoided(now: Account, other: Account, { kind, result }: Found): string {
  if (kind !== 'broken') return strings.withoutIt(result);
  return joined([strings.savesClaim(result), isUnjudged(now, other) && tellUndecided(now, other)]);
}

/** Why a claim that only the other run breaks is undecided here, if it is. */
function tellUndecided(now: Account, other: Account): string {
  const claim = onlyBrokenIn(other, now)?.claim;
  const undecided = now.run.verdicts.find((one) => one.claim === claim && one.holds === null);
  return undecided ? joined([strings.onlyExcuses, undecided.message && findingOf(now.run, undecided)]) : '';
}

/** How a run ends that is no better and no worse. */
function tellRest(now: Account, other: Account): string {
  const avoided = ofDamage(other, now);
  if (avoided !== undefined)
    return joined(
      isBroken(now)
        ? [tellAvoided(now, other, avoided), strings.anotherBreaks]
        : [strings.harmAnyway, tellUndecided(now, other)],
    );
  const broken = now.run.verdicts.find(({ holds }) => holds === false);
  if (broken !== undefined) {
    const before = present(
      other.run.verdicts.find(({ claim }) => claim === broken.claim),
      'verdict',
    );
    const finding = datedFinding(now.run, broken);
    const usual = datedFinding(other.run, before);
    return joined([finding !== usual && finding, strings.breaksAlike(usual)]);
  }
  if (now.told?.result === 'harm')
    return now.told.text === other.told?.text ? strings.eitherWay(now.told.text) : strings.harmAnyway;
  const [short = '', before = ''] = [now, other].map(({ entries }) =>
    tellEntries(entries.filter(({ status }) => status === 'short')),
  );
  if (short !== before)
    return joined([short, before !== '' && strings.withoutIt(before), short === '' && strings.workIsDropped]);
  if (short !== '') return strings.eitherWay(short);
  if (now.status === 'pending' && tellEntries(now.entries) === tellEntries(other.entries))
    return strings.eitherWay(tellEntries(now.entries));
  if (now.told?.result === 'open') return now.told.text;
  const planned = now.entries.filter(({ work }) => !work.isOngoing);
  if (planned.length > 1 && now.status === 'done') return strings.allDone;
  return (
    joined([tellEntries(planned.length > 0 ? planned : now.entries), tellLater(now, now.entries)]) ||
    strings.noClaimBreaks
  );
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

function goesWrong(account: Account): boolean {
  return isBroken(account) || account.told?.result === 'harm' || account.status === 'short';
}

function isBroken({ run }: Account): boolean {
  return run.verdicts.some(({ holds }) => holds === false);
}

function onlyBrokenIn({ run }: Account, other: Account): Verdict | undefined {
  const isShared = (claim: string) => other.run.verdicts.some((one) => one.claim === claim && one.holds === false);
  return run.verdicts.find(({ claim, holds }) => holds === false && !isShared(claim));
}

/** Whether the other run has flaws, and this one has neither dropped one nor replaced its rule. */
function keepsFlaws({ scenario, protocol }: Simulation, without: Simulation): boolean {
  const flaws = protocol.flaws.filter(({ id }) => without.scenario.flaws.includes(id));
  return (
    flaws.length > 0 &&
    flaws.every(
      ({ id, changes = {} }) =>
        scenario.flaws.includes(id) && Object.keys(changes).every((rule) => !scenario.rules?.[rule]),
    )
  );
}
