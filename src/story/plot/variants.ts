/** The scenarios that a plot compares: one for each combination of its settings' values. */

import * as strings from '#strings/plot.ts';
import { present } from '../../core/base/assert.ts';
import { allOf, fail, ok, type Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import { abridged, listOf } from '../../core/base/words.ts';
import { withRelated } from '../../core/language/related.ts';
import type { Micros, PlotSpec, Range, Scenario } from '../../core/model/scenario.ts';
import { parseJson } from '../../core/scenario/json/from-json.ts';
import type { ScenarioJson } from '../../core/scenario/json/json-schema.ts';
import { toJson } from '../../core/scenario/json/to-json.ts';
import { MAX_PLOT_VARIANTS } from '../../core/scenario/limits.ts';
import { possiblePaths } from '../../core/scenario/link/page-path.ts';
import { decodeLink } from '../../core/scenario/link/read-link.ts';
import { formatProblems } from '../../core/scenario/problems.ts';
import { parseExactText } from '../../core/scenario/text/exact-text.ts';
import type { Warning } from '../../core/scenario/validate/option-fit.ts';
import { textWithRolesAndConditions } from '../../core/sim/define/runs.ts';
import type { Catalog } from '../../core/sim/protocol.ts';
import { drawWithin } from '../../core/sim/randomness.ts';
import { without } from '../../core/sim/staging/lines.ts';
import { doubtAboutValue, readSetting } from './setting-values.ts';
import { type Setting, type Subject, settingNamed, settingsOf } from './settings.ts';

/** Its scenario has a `plot` only for the values that each seed draws from a range. */
export interface Variant extends Subject {
  /** The value of each varied setting, as it was typed. */
  readonly settings: Readonly<Record<string, string>>;
  /** The same values for the reader. */
  readonly labels: readonly string[];
  /** Of the settings. */
  readonly titles: readonly string[];
  /** Why a value may not do what it seems to. */
  readonly warnings: readonly string[];
}

/** These settings replace the whole scenario or its protocol, so they are applied first. */
export const SCENARIO = 'scenario';
export const PROTOCOL = 'protocol';
/** The value of `SCENARIO` that keeps it. */
export const THIS = 'this';

type Choice = readonly [name: string, value: string];
export type Varied = NonNullable<PlotSpec['vary']>;

/** The first setting changes slowest. `catalog` must have the protocols that the values name. */
export function variantsOf(run: Subject, vary: Varied, catalog: Catalog): Result<readonly Variant[], string> {
  const number = Object.values(vary).reduce((product, { length }) => product * length, 1);
  if (number > MAX_PLOT_VARIANTS)
    return fail(`the values have ${number} combinations, and ${MAX_PLOT_VARIANTS} are the most`);
  let combinations: readonly (readonly Choice[])[] = [[]];
  for (const [name, values] of Object.entries(vary)) {
    if (/^seeds?$/i.test(name)) return fail('every value is run with all seeds, so the seed is not a setting to vary');
    if (combinations[0]?.length === MAX_SETTINGS) return fail(`at most ${MAX_SETTINGS} settings can vary`);
    combinations = combinations.flatMap((chosen) =>
      [...new Set(values)].map((value) => [...chosen, [name, value] as const]),
    );
  }
  return allOf(
    combinations.map((chosen) => {
      const lowest = variantOf(run, chosen, catalog, (_, [low]) => low);
      return lowest.ok && lowest.value.scenario.plot ? variantOf(run, chosen, catalog, (_, [, high]) => high) : lowest;
    }),
  );
}

/** One run of a variant, with its random values drawn. undefined: the scenario does not allow what was drawn. */
export function withSeed({ scenario, protocol }: Subject, seed: number): Scenario | undefined {
  if (scenario.plot === undefined) return { ...scenario, seed };
  const chosen = Object.entries(scenario.plot.vary ?? {}).map(([name, [range = '']]) => [name, range] as const);
  const drawn = variantOf(
    { scenario, protocol },
    chosen,
    () => protocol,
    (name, range) => drawWithin(seed, `plot/${name}`, range),
  );
  return drawn.ok ? { ...without(drawn.value.scenario, 'plot'), seed } : undefined;
}

/** More could not each have two values. */
const MAX_SETTINGS = 6;

function variantOf(
  run: Subject,
  chosen: readonly Choice[],
  catalog: Catalog,
  pick: (name: string, range: Range) => Micros,
): Result<Variant, string> {
  const settings = Object.fromEntries(chosen);
  const refuse = (why: string) =>
    fail(`${chosen.map(([name, value]) => `${name}=${abridged(value)}`).join(' ')}: ${why}`);
  const other = scenarioNamed(settings[SCENARIO] ?? THIS, run, catalog);
  const base = other.ok && settings[PROTOCOL] ? withProtocol(other.value, settings[PROTOCOL], catalog) : other;
  if (!base.ok) return refuse(base.error);
  const { scenario, protocol } = base.value;
  const known = settingsOf(base.value);
  const words: (readonly [title: string, label: string])[] = [];
  const warnings: Warning[] = [];
  const paths: string[] = [];
  const drawn: Record<string, readonly string[]> = {};
  let json = toJson(without(without(scenario, 'plot'), 'marks'), protocol);
  for (const [name, typed] of chosen) {
    if (name === SCENARIO)
      words.push([strings.scenario, typed === THIS ? strings.thisRun : scenario.title || protocol.title]);
    else if (name === PROTOCOL) words.push([strings.protocol, typed.replace(/^\S+/, protocol.title)]);
    else {
      const setting = settingNamed(known, name);
      if (setting === undefined) return fail(unknownSetting(name, known));
      if (words.some(([title]) => title === setting.title)) return refuse(`${setting.name} is varied twice`);
      const read = readSetting(setting, typed);
      if (!read.ok) return refuse(read.error);
      const { value, label, range } = read.value;
      if (range) drawn[name] = [typed];
      json = setting.apply(json, range ? pick(name, range) / 1000 : value) as ScenarioJson; // `parseJson` checks it below
      words.push([setting.title, label]);
      paths.push(setting.name, `options.${setting.name}`);
      warnings.push(...doubtsAbout(setting, typed, label, scenario));
    }
  }
  const parsed = parseJson(json, catalog, (warning) => {
    if (paths.includes(warning.path)) warnings.push(warning);
  });
  const misfits = warnings.filter(
    ({ isMisfit, path }) => isMisfit && chosen.some(([name]) => path === `options.${name}`),
  );
  if (!parsed.ok || misfits.length > 0) return refuse(formatProblems(parsed.ok ? misfits : parsed.error));
  return ok({
    ...subjectOf({ ...parsed.value, ...(Object.keys(drawn).length > 0 && { plot: { vary: drawn } }) }, catalog),
    settings,
    titles: words.map(([title]) => title),
    labels: words.map(([, label]) => label),
    warnings: warnings.map(({ path, message }) => `${path.replace('options.', '')} ${message}.`.trim()),
  });
}

/** Without its prefix, if that is clear. */
export function shortName(settings: readonly Setting[], setting: Setting): string {
  const short = setting.name.replace(/^(?:network|model|run)\./, '');
  return settingNamed(settings, short) === setting ? short : setting.name;
}

function unknownSetting(name: string, known: readonly Setting[]): string {
  const listed = known.filter(({ group }) => group !== 'processes' || /^\w\d+\./.test(name));
  const phrases = listed.map((one) => ({ text: shortName(known, one), name: `${one.name} ${one.title}` }));
  const message = unknownWord(name, 'not a setting of this run', [
    ...phrases.map(({ text }) => text),
    PROTOCOL,
    SCENARIO,
  ]);
  return withRelated(
    message,
    name,
    phrases,
    'There are also processes, clients, duration, and parts of faults such as fault1.at',
  );
}

function doubtsAbout(setting: Setting, typed: string, label: string, { processOptions }: Scenario): readonly Warning[] {
  const owners = Object.keys(processOptions).filter((id) => processOptions[id]?.[setting.name] !== undefined);
  const overridden = owners.length > 0 && `${setting.name} is set apart for ${listOf(owners)}, and does not vary there`;
  return [overridden, doubtAboutValue(setting, typed, label)].flatMap((message) =>
    message ? { path: '', message } : [],
  );
}

function subjectOf(scenario: Scenario, catalog: Catalog): Subject {
  return {
    scenario,
    protocol: present(catalog(scenario.protocol, scenario.code?.text), 'protocol of a parsed scenario'),
  };
}

function parsedSubject(text: string, catalog: Catalog): Result<Subject, string> {
  const parsed = parseExactText(text, catalog);
  return parsed.ok ? ok(subjectOf(parsed.value, catalog)) : fail(parsed.error.map(({ message }) => message).join('; '));
}

/** A gallery path such as `raft/start-up`, or a link. */
function scenarioNamed(name: string, run: Subject, catalog: Catalog): Result<Subject, string> {
  if (name === THIS) return ok(run);
  if (/#v\d/.test(name)) {
    const link = decodeLink(name, catalog);
    return link.ok ? ok(subjectOf(link.value.scenario, catalog)) : fail(formatProblems(link.error.problems));
  }
  const ofPage = name.includes('#/') ? undefined : possiblePaths(name).at(-2);
  const [id = '', path] = (ofPage ?? name.replace(/^.*#\/|~.*/g, '')).split('/');
  const known = catalog(id)?.gallery.find((one) => one.path === path);
  return known
    ? parsedSubject(textWithRolesAndConditions(known), catalog)
    : fail(`it is not "${THIS}", a run of the gallery or a link`);
}

/** `header` is a first line, such as `raft processes=3`. Another protocol keeps the network, the requests and the faults. */
function withProtocol({ scenario, protocol }: Subject, header: string, catalog: Catalog): Result<Subject, string> {
  const read = parsedSubject(header, catalog);
  if (!read.ok) return read;
  const { options, processes, protocol: id } = read.value.scenario;
  const { clients, duration, title, notes, network, model, workload, faults } = scenario;
  const kept =
    id === protocol.id
      ? scenario
      : { ...read.value.scenario, clients, duration, title, notes, network, model, workload, faults };
  const cast = header.includes('processes=') && { processes };
  return ok({ ...read.value, scenario: { ...kept, ...cast, options: { ...kept.options, ...options } } });
}
