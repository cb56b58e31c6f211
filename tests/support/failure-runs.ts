/** The runs of a famous failure. */

import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { ourFailures, textsOf } from '../../src/teach/lesson/our-failures.ts';
import { findGalleryRun } from './gallery-run.ts';

/** Without the fix and with it. */
export function failureTexts(id) {
  const failure = ourFailures.find((one) => one.id === id);
  return textsOf(failure, findGalleryRun(failure.run.name));
}

/** Runs a scenario that may have code of its own. */
export async function runWithCode(text) {
  await loadFor(text);
  const parsed = parseText(text, loaded);
  if (!parsed.ok) throw new Error(parsed.error.map(({ line, message }) => `line ${line}: ${message}`).join('\n'));
  return runToEnd(parsed.value, protocolOf(parsed.value));
}
