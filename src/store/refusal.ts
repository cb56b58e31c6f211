/** The notice for an edit that is not made. */

import type { Problem } from '../core/base/result.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { excludedFault } from '../story/excluded-fault.ts';
import { inEnglish } from './in-english.ts';

/** Why the edit that led to `refused` is not made. Its label stands in for the path, which means nothing on the page. */
export function refusalText([problem]: readonly Problem[], refused: Scenario, label: string): string {
  const excluded = /\.(kind|until)$/.test(problem?.path ?? '') ? excludedFault(refused) : undefined;
  return excluded?.reason ?? `${label}: ${inEnglish(problem?.message ?? '')}`;
}
