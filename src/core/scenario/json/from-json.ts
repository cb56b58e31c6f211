/** Converts the JSON form into a runnable scenario. Checks its shape, its bounds, and that it fits the protocol. */

import * as v from 'valibot';
import { fail, ok, type Problem, type Result } from '../../base/result.ts';
import { quote, unknownWord } from '../../base/sentences.ts';
import type { Scenario } from '../../model/scenario.ts';
import { withRules } from '../../sim/changes/rule-changes.ts';
import { goalNames, roleNames } from '../../sim/goal/names.ts';
import { readGoal } from '../../sim/goal/read-goal.ts';
import type { Catalog, ProtocolDefinition } from '../../sim/protocol.ts';
import { DEFAULTS, withoutLoadDefaults } from '../defaults.ts';
import { createProblemList, type ProblemList } from '../problems.ts';
import { CODE_SEPARATOR, CUSTOM } from '../text/code.ts';
import { printSettings } from '../text/print.ts';
import { castOf } from '../validate/cast.ts';
import { readFaults } from '../validate/check-faults.ts';
import { readInitial } from '../validate/check-initial.ts';
import { checkMarks } from '../validate/check-marks.ts';
import { boundedFrom, exclusionsOf } from '../validate/check-model.ts';
import { readNames } from '../validate/check-names.ts';
import { readOptions } from '../validate/check-options.ts';
import { readChanges, warnOfDropped } from '../validate/check-rules.ts';
import { checkStaged } from '../validate/check-staged.ts';
import { readWorkload } from '../validate/check-workload.ts';
import { queueWarnings } from '../validate/option-fit.ts';
import { versionProblem } from '../version.ts';
import { issueMessage, problemsOf } from './issues.ts';
import { type CheckedJson, scenarioSchema } from './json-schema.ts';
import { isRecord } from './json-values.ts';

/** Returns the normalized scenario, or up to `MAX_PROBLEMS` problems with their paths. */
export function parseJson(json: unknown, catalog: Catalog, warn?: ProblemList['warn']): Result<Scenario> {
  if (!isRecord(json)) return failAt('', 'a scenario is a JSON object with `version` and `protocol`');
  const wrongVersion = versionProblem(json.version);
  if (wrongVersion !== undefined) return failAt('version', wrongVersion);
  const parsed = v.safeParse(scenarioSchema, json, { message: issueMessage });
  if (!parsed.success) return fail(problemsOf(parsed.issues));
  const protocol = catalog(parsed.output.protocol, parsed.output.code);
  if (protocol === undefined) return failAt('protocol', unknownProtocolMessage(parsed.output.protocol));
  if (protocol.problems !== undefined && protocol.problems.length > 0) return fail(protocol.problems);
  const problems = createProblemList(warn);
  const scenario = readScenario(parsed.output, protocol, problems);
  return problems.found.length > 0 ? fail(problems.found) : ok(scenario);
}

/** The result is valid only if no problem was reported. */
function readScenario(json: CheckedJson, protocol: ProtocolDefinition, problems: ProblemList): Scenario {
  const cast = castOf(json, protocol, problems);
  const network = withoutLoadDefaults({ ...DEFAULTS.network, ...json.network });
  const model = withoutLoadDefaults({ ...DEFAULTS.model, ...json.model });
  if (network.tail && boundedFrom(model) < Infinity)
    problems.add('network.tail', 'a long tail has no bound, so timing=synchronous and gst exclude it');
  const { options, processOptions } = readOptions(json.options ?? {}, protocol, cast, problems);
  const initial = readInitial(json.initial ?? {}, protocol, cast, problems);
  const names = readNames(json.names ?? {}, cast, problems);
  const context = { protocol, cast, names, roles: roleNames(protocol, json.code), problems };
  const workload = readWorkload(json.workload ?? [], context);
  const faults = readFaults(json.faults ?? [], context);
  for (const { path, message } of exclusionsOf({ model, network, faults, ...cast }, protocol))
    problems.add(path, message);
  const plain: Scenario = {
    protocol: protocol.id,
    processes: cast.processes,
    clients: cast.clients,
    seed: json.seed ?? DEFAULTS.seed,
    duration: json.duration ?? DEFAULTS.duration,
    title: json.title ?? '',
    notes: json.notes ?? '',
    ...(json.origin !== undefined && json.title ? { origin: json.origin } : {}),
    ...(Object.keys(names).length === 0 ? {} : { names }),
    ...(json.labels && { labels: json.labels }),
    network,
    model,
    options,
    processOptions,
    initial,
    workload,
    faults,
    flaws: readFlaws(json.flaws ?? [], protocol, problems),
    ...(json.goal === undefined ? {} : { goal: json.goal }),
    ...(json.marks?.length && { marks: json.marks }),
    ...(json.plot && { plot: json.plot }),
  };
  const changes = readChanges(json.rules ?? {}, protocol, cast, problems);
  const settings = withRules(plain, protocol, changes);
  warnOfDropped(changes, settings, protocol, problems);
  for (const warning of queueWarnings(settings, protocol)) problems.warn?.(warning);
  const conflict = problems.found.length === 0 ? protocol.checkScenario?.(settings) : undefined;
  if (conflict !== undefined) problems.add(conflict.path, conflict.message);
  const whole = { ...settings, ...(json.code && { code: { text: json.code, line: 1 } }) };
  checkMarks(whole, protocol, problems);
  if (problems.found.length === 0) checkStaged(whole, protocol, problems);
  const goal =
    json.goal !== undefined && problems.found.length === 0
      ? readGoal(json.goal, goalNames(whole, protocol))
      : undefined;
  if (goal?.ok === false) problems.add('goal', goal.error);
  else if (goal?.value.misfit) problems.warn?.({ path: 'goal', message: goal.value.misfit, isMisfit: true });
  if (json.code === undefined || problems.found.length > 0) return settings;
  // The line on which the code starts in the printed text, after the settings and the separator.
  const line = printSettings(settings, protocol).split('\n').length + 2;
  return { ...settings, code: { text: json.code, line } };
}

function unknownProtocolMessage(id: string): string {
  return id === CUSTOM
    ? `${CUSTOM} is an algorithm of one's own: its code follows below a line ${CODE_SEPARATOR}`
    : `${quote(id)} is no protocol of this lab`;
}

/** Flaws are a set, so they are sorted in the protocol's order. */
function readFlaws(flaws: readonly string[], protocol: ProtocolDefinition, problems: ProblemList): readonly string[] {
  const known = protocol.flaws.map(({ id }) => id);
  for (const [index, flaw] of flaws.entries()) {
    if (!known.includes(flaw)) problems.add(`flaws[${index}]`, unknownWord(flaw, `no flaw of ${protocol.id}`, known));
    else if (flaws.indexOf(flaw) < index) problems.add(`flaws[${index}]`, `${quote(flaw)} is there twice`);
  }
  return known.filter((flaw) => flaws.includes(flaw));
}

function failAt(path: string, message: string): Result<Scenario, readonly Problem[]> {
  return fail([{ message, path }]);
}
