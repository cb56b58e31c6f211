/**
 * The last moment of a run: how it ended, in the user's terms. Only this module decides its colour (docs/effects.md).
 */

import { alreadySays, areSameWords, asSaid, fromTrace, uncoloured, type Words, withPhrases } from '#say';
import { notCompared } from '#strings/decisions.ts';
import * as strings from '#strings/moments.ts';
import * as work from '#strings/work.ts';
import * as world from '#strings/world.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { memoizePieces } from '../../core/base/memoize.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined, withoutStop } from '../../core/base/words.ts';
import { isNarrated } from '../../core/sim/changes/changed-protocol.ts';
import { aimedAt } from '../../core/sim/engine/script.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { misfitOf } from '../../core/sim/goal/goal-situation.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import type { OutcomeTelling, Result, Risk, Sentence } from '../../core/sim/protocol/telling.ts';
import { plannedTimeOf } from '../../core/sim/staging/written.ts';
import { endsHeld, hasGoal, statedMatches, successOf, tellMatch } from '../goal.ts';
import { faultsOf, tellOccurrences } from '../moments/fault-moment.ts';
import { faultOccurrencesAt } from '../moments/fault-occurrences.ts';
import { firstThatFits } from '../moments/fit.ts';
import { processesIn, valuesIn } from '../moments/labels.ts';
import { type Moment, reachingSentence, shortened } from '../moments/moment.ts';
import { type Worded, worded } from '../moments/moment-type.ts';
import { originOf } from '../origin.ts';
import { tellUnmade } from '../staging/tell-staged.ts';
import { countOf, datedFinding, findingOf, firstBroken, shownClaims } from '../standing.ts';
import { type Account, accountOf, toldOutcome } from './account.ts';
import { firstCauseOf, firstUndone } from './cause.ts';
import { lossBeside, originalRun, tellUntested } from './changed-rules.ts';
import { type Doubt, doubtAbout } from './doubt.ts';
import { tellEntries, tellHindrance, tellLater, tellUnsent, waitAt } from './tell-account.ts';
import { findAssumptionNotes } from './unmet-assumptions.ts';

export interface Outcome extends Moment {
  readonly result: Result;
  /** A short form, shown in answer to a user's action: what went wrong and why, without the claims that still hold. */
  readonly brief: Words;
  /**
   * Why a run without damage is not shown as green. Its `result` is then `open`, although the library reports `fine`.
   */
  readonly doubt?: Doubt['kind'] | undefined;
  /** The risk that the run escaped by luck, or that explains why its damage is allowed. */
  readonly risk?: Risk | undefined;
  /** The damage is a claim that first breaks after the run's end. The `result` is then `allowed`. */
  readonly breaksLater?: boolean;
}
type Ending = Sentence & Pick<Outcome, 'result' | 'breaksLater'> & { readonly brief?: Words };

const concluded = memoizePieces(conclude);

/** Undefined while the run is being computed. This may simulate further and block, so the page uses `findOutcome`. */
export function outcomeOf(simulation: Simulation): Outcome | undefined {
  return atOnce(findOutcome(simulation));
}

export function* findOutcome(simulation: Simulation): Pieces<Outcome | undefined> {
  return simulation.status === 'running' ? undefined : yield* concluded(simulation);
}

/**
 * The result of a finished run on its own, without comparing it with any other run, even one with the original rules.
 */
export function* resultOf(run: Simulation): Pieces<Outcome['result']> {
  if (run.verdicts.some(({ holds }) => holds === false)) return 'broken';
  return run.overflow ? 'open' : endingOfAccount(yield* accountOf(run), '').result;
}

function* conclude(run: Simulation): Pieces<Outcome> {
  const told = run.status === 'finished' ? toldOutcome(run) : undefined;
  let ending: Ending = { text: strings.stoppedEarly, result: 'open' };
  const broken = firstBroken(run);
  if (broken !== undefined) ending = yield* endingOfBrokenClaim(run, broken, told);
  else if (run.overflow) ending = { text: fromTrace(run.overflow.translation ?? run.overflow.message), result: 'open' };
  else if (run.status === 'finished') {
    const account = yield* accountOf(run);
    const cause = yield* firstCauseOf(
      run,
      account.entries.filter(({ status }) => status === account.status),
    );
    ending = yield* withLoss(account, cause);
  }
  ending = withGoal(run, ending);
  const doubt = ending.result === 'fine' ? doubtAbout(run, told) : undefined;
  if (doubt !== undefined) ending = withDoubt(run, ending, doubt);
  const { title = strings.outcome, focus, result } = ending;
  const end = { at: Math.max(run.reached, 0), event: undefined, process: undefined };
  return {
    ...end,
    ...withLastFaults(run, joined([ending.text, tellUntested(run)])),
    brief: shortened(briefOf(run, ending)),
    title: String(title),
    focus,
    result,
    weight: told?.isKey ? 'key' : 'turn',
    ...(ending.breaksLater && { breaksLater: true }),
    doubt: doubt?.kind,
    risk: doubt?.risk ?? (told?.result === 'allowed' ? told.risk : undefined),
  };
}

function* endingOfBrokenClaim(run: Simulation, broken: Verdict, told: OutcomeTelling | undefined): Pieces<Ending> {
  const main = told?.result === 'allowed' ? told : { text: tellBrokenClaims(run) };
  // After an edit, the harm that the protocol describes may not be what breaks the claim.
  const finding = main === told && originOf(run).isEdited ? tellBrokenClaims(run) : '';
  const isNews = finding !== '' && addsData(run, findingOf(run, broken), main.text);
  const harm = firstThatFits(run, [main.text, isNews ? finding : ''], [main.text]);
  const loss = yield* lossBeside(run, yield* originalRun(run));
  const more = loss?.kind === 'work' && !alreadySays(main.text, loss.fact) ? [loss.fact, loss.comparison] : [];
  const note = (yield* findAssumptionNotes(run)).get(broken.claim);
  const dated = datedFinding(run, broken);
  const first = firstSentences(dated, 1);
  // If the finding has several sentences, drop the words "a claim is broken" to keep the brief form short.
  const start = main === told || areSameWords(first, dated) ? main.text : dated;
  const brief = note ? joined([strings.isBroken(first), note]) : firstSentences(joined([start, finding && dated]), 2);
  return { ...main, brief, text: firstThatFits(run, [harm, note, ...more], [harm, note]), result: 'broken' };
}

/** Whether the finding names a process or value that the protocol's sentence does not. Otherwise it is redundant. */
function addsData(run: Simulation, finding: string, sentence: Words): boolean {
  const dataIn = (labels: readonly string[]) => [...processesIn(run, labels), ...valuesIn(run, labels)];
  const known = dataIn(asSaid(sentence).data);
  return dataIn([finding]).some((one) => !known.includes(one));
}

function withDoubt(run: Simulation, ending: Ending, doubt: Doubt): Ending {
  const [first, more] = [1, 2].map((count) => firstSentences(ending.text, count));
  // Do not mention a request whose condition was never met, because `withLastFaults` does that.
  const last = doubt.kind === 'undone' && tellUnmade(run) ? '' : doubt.text;
  const text = firstThatFits(run, [ending.text, last], [more, last], [first, last], [doubt.text]);
  return { ...ending, text, brief: joined([more, doubt.text]), result: 'open' };
}

/** With a goal, a changed rule or an exceeded limit, the full text is used, because none of it may be left out. */
function briefOf(run: Simulation, { text, brief = firstSentences(text, 2) }: Ending): Words {
  const isPlain = !hasGoal(run) && statedMatches(run).length === 0 && run.scenario.rules === undefined && !run.overflow;
  return isPlain ? brief : joined([text, tellUntested(run)]);
}

/**
 * Compares the run with one under the original rules. Work that only the original completes makes the result `broken`.
 * Any other loss makes it `allowed`.
 */
function* withLoss(account: Account, cause: Words): Pieces<Ending> {
  const { run } = account;
  const ending = endingOfAccount(account, cause);
  const original = yield* originalRun(run);
  const loss = yield* lossBeside(run, original);
  if (loss === undefined) {
    if (ending.result !== 'fine' || original === run) return ending;
    return original ? ending : { ...ending, text: joined([ending.text, notCompared]), result: 'open' };
  }
  const { kind, fact, comparison } = loss;
  if (kind === 'cost') return { ...ending, text: joined([fact || ending.text, comparison]), result: 'allowed' };
  const entries = account.entries.filter(({ work }) => work.id === loss.id);
  const harm = account.told?.result === 'allowed' && !alreadySays(account.told.text, fact) ? account.told.text : '';
  const job = firstUndone(entries);
  // Do not blame a fault, since the original rules complete the work despite the same faults.
  const why = job?.status === 'waiting' && job.process ? waitAt(run, job.process, run.reached)?.text : job?.reason;
  const then = tellLater(account, entries);
  const words = firstThatFits(run, [harm, fact, then, why, comparison], [harm, fact, then, comparison]);
  return { text: withHarm(words, fact), result: 'broken' };
}

/** A run that reaches its goal is `fine`, unless its result is `broken`. */
function withGoal(run: Simulation, ending: Ending): Ending {
  const { result } = ending;
  const success = successOf(run);
  if (success !== undefined) {
    const event = reachingSentence(run, success);
    const reached = firstThatFits(run, [tellMatch(run, success, true, event)], [tellMatch(run, success, true)]);
    if (result === 'broken') return { ...ending, text: joined([reached, ending.text]) };
    const safe = countOf(checkedClaims(run), 'holds') > 0 ? work.noClaimBroken : '';
    const damage = result === 'allowed' && !endsHeld(run) ? uncoloured(ending.text) : safe;
    return { text: firstThatFits(run, [reached, damage], [reached, safe]), result: 'fine' };
  }
  if (hasGoal(run))
    return {
      ...ending,
      text: joined([misfitOf(run.protocol) ? strings.notJudged : strings.notReached, ending.text]),
      result: result === 'fine' ? 'open' : result,
    };
  const seen = statedMatches(run).map((one) => tellMatch(run, one, true));
  return { ...ending, text: firstThatFits(run, [ending.text, ...seen], [ending.text]) };
}

/** The protocol's own outcome can make the result worse than the account of the work, but never better. */
function endingOfAccount(account: Account, why: Words): Ending {
  const { run, told, status, later } = account;
  const entries = account.entries.filter((one) => one.status === status);
  const amount = tellEntries(entries);
  if (told?.result === 'allowed') {
    const rest = status === 'short' && !alreadySays(told.text, amount) ? [amount, why] : [];
    const text = firstThatFits(run, [told.text, ...rest], [told.text, rest[0]], [told.text]);
    const breaksLater = account.ahead !== undefined && firstBroken(account.ahead) !== undefined;
    return { ...told, text, brief: text, result: 'allowed', breaksLater };
  }
  if (status !== 'done') {
    const then = tellLater(account, entries);
    const safe = told?.safe ?? (countOf(checkedClaims(run), 'holds') > 0 ? work.noClaimBroken : '');
    const words = firstThatFits(
      run,
      [amount, then, why, tellUnsent(entries), safe],
      [amount, then, why, safe],
      [amount, why, safe],
      [amount, why],
      [amount, then, safe],
      [amount, safe],
    );
    if (status === 'pending') return { text: words, result: 'open' };
    // A picture of missing messages shows why the work is undone.
    const focus = told?.focus?.missing && told.focus;
    const brief = joined([amount, why || then, tellUnsent(entries)]);
    return { text: withHarm(words, amount), brief, focus, result: 'allowed' };
  }
  if (told === undefined) {
    const { text, result } = endingOfClaims(run);
    const isUnchecked = result === 'fine' && amount === '' && run.verdicts.every(({ type }) => type === 'safety');
    const trouble = isUnchecked ? tellHindrance(run, undefined, run.reached) : '';
    if (trouble === '') return { text: joined([amount, text]), result };
    const brief = joined([trouble, strings.progressUnchecked]);
    return { text: brief, brief, result: 'open' };
  }
  const then = told.result === 'open' && later !== undefined ? toldOutcome(later) : undefined;
  if (then === undefined || then.result === 'open') return { ...told, result: told.result };
  const afterwards = work.decidedLater(uncoloured(then.text));
  return { ...told, text: firstThatFits(run, [told.text, afterwards], [told.text]), result: 'open' };
}

/** Colours the sentence `harm`, which is one of `words`. */
function withHarm(words: Words, harm: Words): Words {
  return withPhrases(words, { fault: withoutStop(asSaid(harm)) });
}

/**
 * Adds the faults that no earlier moment covers: those at or after the end of the run, and those on messages never
 * sent.
 */
function withLastFaults(run: Simulation, ending: Words): Worded & Pick<Moment, 'faults'> {
  const occurrences = faultOccurrencesAt(run, run.reached).filter(({ phase }) => phase === 'begin' || phase === 'moot');
  const late = run.scenario.faults.flatMap((fault, index) =>
    (plannedTimeOf(fault) ?? 0) > run.reached && !aimedAt(fault) ? [index] : [],
  );
  const after = joined([late.length > 0 && world.faultsAfterEnd(late.length), tellUnmade(run)]);
  const brief = occurrences.length > 0 ? world.faultsDoNotAct(occurrences.length) : '';
  const words = firstThatFits(run, [ending, tellOccurrences(run, occurrences), after], [ending, brief, after]);
  return { ...worded(shortened(words)), faults: [...faultsOf(run, occurrences), ...late] };
}

function checkedClaims(run: Simulation): ReturnType<typeof shownClaims> {
  return shownClaims(run).filter((_, index) => !run.protocol.monitors[index]?.isAboutErrors);
}

/** Describes the first broken claim. User code has no narration apart from its findings, so it also gets the second. */
function tellBrokenClaims(run: Simulation): Words {
  const { protocol } = run;
  const findings = shownClaims(run).flatMap(({ verdict, standing }) =>
    verdict.holds === false && standing !== 'inapplicable' ? datedFinding(run, verdict) : [],
  );
  const [first = '', second] = findings;
  if (second === undefined || isNarrated(protocol)) return strings.isBroken(shortened(first));
  return shortened(strings.areBroken(findings.length, withoutStop(first), second));
}

function endingOfClaims(simulation: Simulation): Pick<Ending, 'text' | 'result'> {
  const claims = checkedClaims(simulation);
  if (claims.length === 0) return { text: strings.nothingChecked, result: 'open' };
  const open = countOf(claims, 'awaited', 'inapplicable');
  return open > 0 ? { text: strings.someUndecided(open), result: 'open' } : { text: strings.allHold, result: 'fine' };
}
