import { atOnce } from '../base/at-once.ts';
import { linesOf } from '../base/lines.ts';
import { readJson } from '../base/read-json.ts';
import { fail, type Result } from '../base/result.ts';
import { isLongerThan } from '../base/utf8.ts';
import type { Scenario } from '../model/scenario.ts';
import { linesWithRules } from '../sim/changes/rule-changes.ts';
import { lineKey } from '../sim/changes/rule-lines.ts';
import type { Catalog } from '../sim/protocol.ts';
import { arrowWarnings } from './hints/arrow-warnings.ts';
import { goalWarning, stagedWarnings } from './hints/goal-warning.ts';
import { ruleWarning } from './hints/rule-warning.ts';
import { changedNumbers } from './hints/warnings.ts';
import { parseJson } from './json/from-json.ts';
import { MAX_JSON_BYTES, MAX_PROBLEMS } from './limits.ts';
import { unwrap } from './repair/unwrap.ts';
import { ruleLacks } from './sections-off.ts';
import { tooLong, type Warn } from './text/exact-text.ts';
import { parseText } from './text/text.ts';
import type { Warning } from './validate/option-fit.ts';

/** A string, which stays as it is, or what JSON does not allow: a comment, a comma before a bracket, an odd blank. */
const NOT_JSON = /("(?:[^"\\\n]|\\.)*"?)|\/\/.*|,(?=\s*[\]}])|[^\S\n]|\p{Cf}/gu;

/** Text or, where it begins with `{`, JSON. */
export function parseScenario(input: string, catalog: Catalog, warn?: Warn): Result<Scenario> {
  const parsed = parseEitherForm(input, catalog, warn);
  const protocol = warn && parsed.ok && catalog(parsed.value.protocol, parsed.value.code?.text);
  if (!protocol) return parsed;
  const warnAt = (path: string, message: string | undefined) => message && warn({ path, message });
  for (const { rule, process, text } of linesWithRules(parsed.value, protocol)) {
    const path = `rules.${lineKey(rule.id, process)}`;
    warnAt(path, ruleWarning(text, rule, protocol));
    const need = ruleLacks(rule, parsed.value, protocol);
    if (need) warn({ path, message: `has no effect without ${need}`, isOff: true });
  }
  warnAt('goal', atOnce(goalWarning(parsed.value, protocol)));
  const arrows = arrowWarnings(parsed.value, protocol);
  const staged = atOnce(stagedWarnings(parsed.value, protocol)).filter(
    ({ path }) => !arrows.some((one) => one.path === path),
  );
  for (const warning of [...arrows, ...staged].slice(0, MAX_PROBLEMS)) warn(warning);
  return parsed;
}

function parseEitherForm(input: string, catalog: Catalog, warn?: Warn): Result<Scenario> {
  if (isLongerThan(input, MAX_JSON_BYTES)) return fail([tooLong()]);
  const inner = /^\s*[>`~]/.test(input) ? unwrap(linesOf(input)).lines.join('\n') : input;
  if (!inner.trimStart().startsWith('{')) return parseText(input, catalog, warn);
  const straight = inner.includes('"') ? inner : inner.replace(/[“”„]/g, '"');
  const text = straight.replace(NOT_JSON, (_, string?: string) => string ?? ' ').trimEnd();
  const json = readJson(text);
  if (!json.ok) return fail([json.error]);
  // Programs write 1.0 for 1, so only lost digits are worth a warning.
  for (const message of changedNumbers(text, (typed) => /^-?\d{16}/.test(typed)).slice(0, MAX_PROBLEMS))
    warn?.({ path: '', message });
  return parseJson(json.value, catalog, warn);
}

/** For the page's editors: also refuses values that do not fit the run. */
export function parseNewScenario(input: string, catalog: Catalog, warn?: Warn): Result<Scenario> {
  const warnings: Warning[] = [];
  const parsed = parseScenario(input, catalog, (warning) => warnings.push(warning));
  if (!parsed.ok) return parsed;
  const misfits = warnings.flatMap(({ isMisfit, ...problem }) => (isMisfit ? [problem] : []));
  if (misfits.length > 0) return fail(misfits.slice(0, MAX_PROBLEMS));
  for (const warning of warnings) warn?.(warning);
  return parsed;
}
