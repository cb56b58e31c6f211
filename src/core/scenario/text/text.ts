import { linesOf } from '../../base/lines.ts';
import { fail, type Problem, type Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { isLongerThan } from '../../base/utf8.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Catalog } from '../../sim/protocol.ts';
import { withHints } from '../hints/hints.ts';
import { commentWarnings, warningsIn } from '../hints/warnings.ts';
import { MAX_JSON_BYTES } from '../limits.ts';
import { repairText } from '../repair/repair-text.ts';
import { unwrap } from '../repair/unwrap.ts';
import type { Warning } from '../validate/option-fit.ts';
import { parseSource, tooLong, type Warn } from './exact-text.ts';
import { type Source, sourceOf } from './lines.ts';

/**
 * Parses a scenario as people write it; problems come with their lines. Only a text that the grammar refuses is
 * repaired, so a repair never changes what a valid text means.
 */
export function parseText(text: string, catalog: Catalog, warn?: Warn): Result<Scenario> {
  const exact = parseUnrepaired(text, catalog, warn);
  if (exact.ok || isLongerThan(text, MAX_JSON_BYTES)) return exact;
  const { lines, skipped } = unwrap(linesOf(text));
  const source = repairText(lines, catalog, parseSource);
  const heading = headingIn(source, catalog);
  if (heading !== undefined) return fail([heading]);
  const repaired = parseWithWarnings(source, catalog, warn);
  if (repaired.ok && skipped !== undefined)
    warn?.({ path: '', line: skipped, message: 'the text outside the code fence is ignored' });
  const comments = commentWarnings(source.code === undefined ? lines : lines.slice(0, source.codeLine - 1));
  // A comment may have cut a rule or goal short, and so be the cause of its problem.
  const withCause = (problem: Problem): Problem => {
    const cut = /^(?:rules|goal)/.test(problem.path) && comments.find(({ line }) => line === problem.line);
    return cut ? { ...problem, message: `${problem.message}; ${cut.message}` } : problem;
  };
  if (!repaired.ok) return fail(withHints(repaired.error.map(withCause), source, catalog));
  for (const warning of comments) warn?.(warning);
  return repaired;
}

/** By the grammar alone, but with warnings. */
export function parseUnrepaired(text: string, catalog: Catalog, warn?: Warn): Result<Scenario> {
  return isLongerThan(text, MAX_JSON_BYTES) ? fail([tooLong()]) : parseWithWarnings(sourceOf(text), catalog, warn);
}

function parseWithWarnings(source: Source, catalog: Catalog, warn?: Warn): Result<Scenario> {
  const ofValues: Warning[] = [];
  const parsed = parseSource(source, catalog, warn && ((warning) => ofValues.push(warning)));
  if (parsed.ok && warn) for (const warning of [...warningsIn(source.lines, parsed.value), ...ofValues]) warn(warning);
  return parsed;
}

/** Text above the header may be a heading or a mistyped line: only its writer knows. */
function headingIn({ lines, code }: Source, catalog: Catalog): Problem | undefined {
  const header = lines.find(({ text }) => catalog(/^\S*/.exec(text.toLowerCase())?.[0] ?? '', code) !== undefined);
  const [first] = lines;
  if (first === undefined || header === undefined || header === first) return undefined;
  const message = `${quote(first.text)} stands above the line that names the protocol (line ${header.number}): begin a heading or a remark with #`;
  return { path: '', line: first.number, message };
}
