/** Reads a scenario that a user has written: as text or JSON, with its comments and warnings. */

import { fail, ok, type Problem, type Result } from '../../../core/base/result.ts';
import { parseScenario } from '../../../core/scenario/text-or-json.ts';
import { withComments } from '../../../core/scenario/with-comments.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded } from '../../../protocols/loading.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { subjectOf } from './read-subject.ts';

export async function readTyped(
  text: string,
  parse = parseScenario,
): Promise<Result<Subject & { readonly warnings: readonly Problem[] }>> {
  const missing = await loadFor(text);
  if (missing.length > 0) return fail(missing);
  const warnings: Problem[] = [];
  const parsed = parse(text, loaded, (warning) => warnings.push(warning));
  if (!parsed.ok) return parsed;
  const { protocol } = subjectOf(parsed.value);
  return ok({ scenario: withComments(parsed.value, protocol, text), protocol, warnings });
}
