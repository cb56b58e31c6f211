/**
 * An exercise is a scenario whose code sets a task. An answer is that scenario as changed by a learner. Only the
 * changes that the task allows are used. Everything else, especially the claims, comes from the exercise.
 */
import { fail, ok, type Problem, type Result } from '../../core/base/result.ts';
import { isLongerThan } from '../../core/base/utf8.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MAX_JSON_BYTES } from '../../core/scenario/limits.ts';
import { decodeLink, isLink, remarksOn } from '../../core/scenario/link/read-link.ts';
import { formatProblems } from '../../core/scenario/problems.ts';
import { CUSTOM } from '../../core/scenario/text/code.ts';
import { tooLong, type Warn } from '../../core/scenario/text/exact-text.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { parseScenario } from '../../core/scenario/text-or-json.ts';
import { asWritten } from '../../core/sim/as-written.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { loaded, loadedSandbox, protocolOf, type SetTask, taskOf } from '../../protocols/loading.ts';
import { puzzleOf } from '../puzzle/puzzle.ts';

export interface Exercise {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly task: SetTask;
}

/** An answer merged with its exercise: the scenario to grade, and its protocol. */
export interface Answer {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  /** The parts that the learner changed although the task does not allow it. */
  readonly ignored: readonly Part[];
}

/** `text` is a scenario or a link. */
export async function readExercise(text: string, warn?: Warn): Promise<Result<Exercise, string>> {
  const read = await readScenario(text, warn);
  if (!read.ok) return read;
  if (taskOf(read.value)?.runs?.faults.length && read.value.processes.length < 3)
    warn?.({
      path: '',
      message: 'runs.faults adds no faults, because fewer than three processes would lose their majority',
    });
  return exerciseOf(read.value);
}

export function exerciseOf(scenario: Scenario): Result<Exercise, string> {
  const protocol = protocolOf(scenario);
  const task = taskOf(scenario);
  if (protocol === undefined || task === undefined) return fail('this is no exercise: its code has no "task"');
  const puzzle = task.puzzle && puzzleOf({ scenario, protocol }, task.puzzle);
  return puzzle?.ok === false ? puzzle : ok({ scenario, protocol, task });
}

export async function readAnswer(exercise: Exercise, text: string, warn?: Warn): Promise<Result<Answer, string>> {
  const read = await readScenario(text, warn);
  return read.ok ? answerOf(exercise, read.value) : read;
}

export function answerOf(exercise: Exercise, submitted: Scenario): Result<Answer, string> {
  const { scenario: original, task } = exercise;
  if (submitted.protocol !== original.protocol)
    return fail(`this answers another exercise: it runs ${submitted.protocol}, not ${original.protocol}`);
  const may = (part: SetTask['may'][number]) => task.may.includes(part);
  const ownCode = may('code') && original.protocol === CUSTOM ? submitted.code : undefined;
  const scenario: Scenario = {
    ...original,
    ...(may('faults') ? { faults: submitted.faults } : {}),
    ...(may('options') ? { options: submitted.options, processOptions: submitted.processOptions } : {}),
    ...(may('seed') ? { seed: submitted.seed } : {}),
    ...(may('workload') ? { workload: submitted.workload } : {}),
    // Each move makes a run longer.
    ...(task.puzzle === undefined ? {} : { duration: submitted.duration }),
    ...(ownCode === undefined ? {} : { code: ownCode, flaws: flawsOf(exercise, submitted) }),
  };
  const protocol =
    ownCode === undefined
      ? exercise.protocol
      : loadedSandbox()?.answeredProtocol(original.code?.text ?? '', ownCode.text);
  if (protocol === undefined) return fail('its code could not be loaded');
  // The parts come from two scenarios, so the combination must be validated again.
  const validated = parseScenario(printText(scenario, protocol), () => protocol);
  if (!validated.ok) return fail(inOneLine(validated.error));
  return ok({ scenario: validated.value, protocol, ignored: ignoredOf(original, submitted, scenario) });
}

/** The exercise decides on its own flaws. A flaw that only the answer declares is a part of the answer's code. */
function flawsOf({ scenario, protocol }: Exercise, submitted: Scenario): Scenario['flaws'] {
  const isOwn = (flaw: string) => !protocol.flaws.some(({ id }) => id === flaw);
  return [...scenario.flaws, ...submitted.flaws.filter(isOwn)];
}

/** The scenario fields behind each part that can be reported as ignored. */
const SETTINGS = {
  processes: ['processes'],
  clients: ['clients'],
  seed: ['seed'],
  duration: ['duration'],
  network: ['network'],
  model: ['model'],
  options: ['options', 'processOptions'],
  initial: ['initial'],
  workload: ['workload'],
  faults: ['faults'],
  flaws: ['flaws', 'rules'],
  goal: ['goal'],
} as const satisfies Readonly<Record<string, readonly (keyof Scenario)[]>>;

export type Part = 'claims' | 'code' | keyof typeof SETTINGS;

/** `merged` is the scenario that is graded. */
function ignoredOf(original: Scenario, submitted: Scenario, merged: Scenario): readonly Part[] {
  const isIgnored = (key: keyof Scenario) =>
    JSON.stringify(asWritten(submitted)[key]) !== JSON.stringify(asWritten(merged)[key]);
  const settings = Object.keys(SETTINGS) as (keyof typeof SETTINGS)[];
  return [...ignoredCode(original, submitted, merged), ...settings.filter((part) => SETTINGS[part].some(isIgnored))];
}

function ignoredCode(original: Scenario, { code }: Scenario, merged: Scenario): readonly Part[] {
  if (code === undefined || original.code === undefined || code.text === original.code.text) return [];
  if (loadedSandbox()?.changesClaims(original.code.text, code.text)) return ['claims'];
  return merged.code === code ? [] : ['code'];
}

async function readScenario(text: string, warn?: Warn): Promise<Result<Scenario, string>> {
  const trimmed = text.trim();
  if (isLongerThan(trimmed, MAX_JSON_BYTES)) return fail(tooLong().message);
  const missing = await loadFor(trimmed);
  if (missing.length > 0) return fail(inOneLine(missing));
  if (isLink(trimmed)) {
    const opened = decodeLink(trimmed, loaded);
    if (!opened.ok) return fail(inOneLine(opened.error.problems));
    for (const remark of remarksOn(opened.value)) warn?.(remark);
    return ok(opened.value.scenario);
  }
  const parsed = parseScenario(trimmed, loaded, warn);
  return parsed.ok ? parsed : fail(inOneLine(parsed.error));
}

function inOneLine(problems: readonly Problem[]): string {
  return formatProblems(problems.slice(0, 3));
}
