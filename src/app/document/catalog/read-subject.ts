/** From a text to its scenario and the protocol that runs it. */

import { present } from '../../../core/base/assert.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded, protocolOf } from '../../../protocols/loading.ts';
import type { Subject } from '../../../store/side-by-side.ts';

/** For a scenario that was parsed with `loaded`, which refuses a protocol that it does not have. */
export function subjectOf(scenario: Scenario): Subject {
  return { scenario, protocol: present(protocolOf(scenario), 'protocol of a valid scenario') };
}

/** The protocols that the text names must be loaded. */
export function parseSubject(text: string): Result<Subject> {
  const parsed = parseText(text, loaded);
  return parsed.ok ? ok(subjectOf(parsed.value)) : parsed;
}

export async function loadSubject(text: string): Promise<Result<Subject>> {
  const missing = await loadFor(text);
  return missing.length > 0 ? fail(missing) : parseSubject(text);
}
