/** A scenario in either of its forms, as people paste it or keep it in files. */
import { atOnce } from '../base/at-once.ts';
import { readJson } from '../base/read-json.ts';
import { fail, type Result } from '../base/result.ts';
import type { Catalog } from '../sim/protocol.ts';
import type { Scenario } from '../sim/scenario.ts';
import { parseJson } from './from-json.ts';
import { MAX_JSON_BYTES } from './limits.ts';
import { type Reading, readingText, tooLong } from './text.ts';
import { isLongerThan } from './utf8.ts';

/** Text or, where it begins with `{`, JSON. */
export function parseScenario(input: string, catalog: Catalog): Result<Scenario> {
  return atOnce(readingScenario(input, catalog));
}

/** `parseScenario` in steps. */
export function* readingScenario(input: string, catalog: Catalog): Reading {
  if (!input.trimStart().startsWith('{')) return yield* readingText(input, catalog);
  if (isLongerThan(input, MAX_JSON_BYTES)) return fail([tooLong()]);
  // What editors put around JSON is none; its lines count all the same.
  const json = readJson(input.trimEnd().replace(/^\s+/, (space) => space.replace(/[^\n]/g, ' ')));
  return json.ok ? parseJson(json.value, catalog) : fail([json.error]);
}
