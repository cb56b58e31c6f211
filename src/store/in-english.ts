/** Marks the core's English messages inside plain texts, such as notices. Elements use `<English>`. */

import { LANGUAGE } from '#language';
import { mark } from '#strings/english-only.ts';
import type { Problem } from '../core/base/result.ts';
import { limitMet } from '../core/scenario/limit-met.ts';
import { formatProblem } from '../core/scenario/problems.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

export function inEnglish(text: string): string {
  return LANGUAGE === 'en' ? text : `${text} (${mark})`;
}

/** A problem with a line or a path is a parser's. The page's own have neither, and are translated. */
export function problemText(problem: Problem): string {
  const text = formatProblem({ ...problem, path: shownPath(problem) });
  return problem.line === undefined && problem.path === '' ? text : inEnglish(text);
}

/**
 * A text has no `faults[1].groups[0]`, so its line says where the problem is. The field's name stays where the message
 * needs it as its subject.
 */
export function shownPath({ line, path, message }: Problem): string {
  if (line === undefined || !path.includes('[')) return path;
  return /^(?:is|has|must|needs) /.test(message) ? (/(\w+)(?:\[\d+\])*$/.exec(path)?.[1] ?? '') : '';
}

export function limitText(run: Simulation): string | undefined {
  const limit = limitMet(run);
  return limit && inEnglish(limit);
}
