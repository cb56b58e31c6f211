/**
 * A try is a suggested edit, listed under "Things to try". It is stored as the difference between two scenarios, so it
 * also applies after other edits.
 */
import * as strings from '#strings/guide.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { fail, type Result } from '../../../core/base/result.ts';
import { lengthText } from '../../../core/base/words.ts';
import type { Fault, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { editText } from '../../../core/scenario/text/edit-text.ts';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { textWithRolesAndConditions } from '../../../core/sim/define/runs.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { GalleryRun, GalleryTry, GuessQuestion } from '../../../core/sim/protocol/presentation.ts';
import type { Flaw } from '../../../core/sim/protocol/syntax.ts';
import type { Catalog } from '../../../core/sim/protocol.ts';
import { endingOf, timesOf } from '../../../core/sim/staging/lines.ts';
import { plannedTimeOf, writtenOf } from '../../../core/sim/staging/written.ts';
import { problemText } from '../../../store/in-english.ts';
import { questionOfTry } from '../../../story/guess.ts';
import { applyChange, type Change } from './change.ts';

export interface Try extends Change {
  /** The button's label, with process ids instead of display names. */
  readonly action: string;
  /** A description of the result, or empty if it is unknown. */
  readonly outcome: string;
  readonly question?: GuessQuestion | undefined;
}

/** Action and outcome are split at the first colon, which is full-width in Chinese. */
const ACTION_AND_OUTCOME = /^(.*?)(?:: |：)(.*)$/;

/** The tries declared in a gallery run's header. */
export function galleryTries(run: GalleryRun, catalog: Catalog): readonly Try[] {
  const before = parseExactText(textWithRolesAndConditions(run), catalog);
  return run.tries.flatMap((one) => {
    const after = triedScenario(run, one, catalog);
    if (!before.ok || !after.ok || isSame(before.value, after.value)) return [];
    const [, action = one.words, outcome = ''] = ACTION_AND_OUTCOME.exec(one.words) ?? [];
    return [{ action, outcome, question: questionOfTry(one), before: before.value, after: after.value }];
  });
}

export function triedScenario(run: GalleryRun, { edit }: GalleryTry, catalog: Catalog): Result<Scenario, string> {
  const edited = editText(run.text, edit);
  if (!edited.ok) return edited;
  const parsed = parseExactText(textWithRolesAndConditions(run, edited.value), catalog);
  return parsed.ok ? parsed : fail(parsed.error.map(problemText).join('; '));
}

/** Whether the written outcomes are valid: the scenario is the original, with at most one try applied. */
export function isAsWritten(scenario: Scenario, tries: readonly Try[]): boolean {
  return tries.some(
    ({ outcome, before, after }) => outcome !== '' && [before, after].some((one) => isWrittenAlike(one, scenario)),
  );
}

/**
 * Applies a try. If the run has no other edits, the try replaces the previous try, so that its written outcome is true.
 * Otherwise it is applied on top of the user's edits.
 */
export function scenarioAfter(scenario: Scenario, pressed: Try, tries: readonly Try[]): Scenario {
  const { marks, labels } = scenario;
  return isAsWritten(scenario, tries)
    ? { ...pressed.after, ...(marks && { marks }), ...(labels && { labels }) }
    : applyChange(scenario, pressed);
}

/** One message in five. */
const LOSS = 0.2;
const MS = 1000;
/** How many events are searched for the first message. */
const FIRST_EVENTS = 1000;

/**
 * Generic tries for a run that is not from the gallery, such as a link or the user's own code. The faults begin at
 * `start`, and last a quarter of the run. `opened` is the scenario before any edit. `known`: the protocol's flaws, for
 * their titles.
 */
export function commonTries(
  scenario: Scenario,
  start: TrueTime,
  opened: Scenario,
  known: readonly Flaw[] = [],
): readonly Try[] {
  const { processes, duration, network, model } = scenario;
  const {
    flaws,
    faults,
    network: { loss: usualLoss },
  } = opened.protocol === scenario.protocol ? opened : scenario;
  const change = (action: string, before: Partial<Scenario>, after: Partial<Scenario>): Try => ({
    action,
    outcome: '',
    before: { ...scenario, ...before },
    after: { ...scenario, ...after },
  });
  const add = (action: string, fault: Fault) => change(action, { faults: [] }, { faults: [fault] });
  const at = Math.min(start, duration);
  const until = at + Math.ceil(duration / 4 / MS) * MS;
  const span = until < duration ? { at, until } : { at };
  // Skip processes that the opened run crashes already, unless that crash is this suggestion, saved in a link.
  const crash = processes
    .map((process) => ({ kind: 'crash' as const, process, ...span }))
    .find(
      (one) => !faults.some((fault) => fault.kind === 'crash' && fault.process === one.process && !isSame(fault, one)),
    );
  const half = Math.floor(processes.length / 2);
  // The synchronous model excludes lost messages.
  const mayLose = model.timing !== 'synchronous';
  const groups = [processes.slice(0, half), processes.slice(half)];
  const lossy = (loss: number) => ({ network: { ...network, loss } });
  const only = known.find(({ id }) => flaws.length === 1 && id === flaws[0]);
  const restore = only ? strings.restoreTheRuleOf(only.title) : strings.restoreTheRule;
  return [
    flaws.length > 0 && change(restore, { flaws }, { flaws: [] }),
    crash !== undefined && add(strings.crash(crash.process), crash),
    mayLose && half > 0 && add(strings.cutTheNetworkInTwo, { kind: 'partition', groups, ...span }),
    mayLose && usualLoss < LOSS && change(strings.loseMessages, lossy(usualLoss), lossy(LOSS)),
  ].filter((one) => one !== false);
}

/** When a run gets busy: at its first request, or else just after its first message is sent. */
export function startOfWork({ scenario, trace }: Simulation): TrueTime {
  const times = scenario.workload.flatMap((request) => plannedTimeOf(request) ?? []);
  if (times.length > 0) return Math.min(...times);
  for (let id = 0; id < Math.min(trace.length, FIRST_EVENTS); id += 1)
    if (trace.kind(id) === 'send') return (Math.floor(trace.at(id) / MS) + 1) * MS;
  return 0;
}

/** A note that the process restarts, if the try adds a crash with an end. Otherwise undefined. */
export function restartNote({ before, after }: Try): string | undefined {
  const endingCrashes = ({ faults }: Scenario) =>
    faults
      .map((fault) => writtenOf(fault).line)
      .filter((line) => line.kind === 'crash' && (endingOf(line) ?? line.until));
  const had = endingCrashes(before);
  const has = endingCrashes(after);
  const added = has.length > had.length ? has.find((line) => !had.some((one) => isSame(one, line))) : undefined;
  if (added === undefined) return undefined;
  const [at, until] = timesOf(added);
  return until === undefined ? strings.restartFollows : strings.restartFollowsAfter(lengthText(until - at));
}
