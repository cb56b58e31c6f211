/** Applies typed code as an edit of the current run. If the code has problems, they are returned and the run stays. */

import * as strings from '#strings/code.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { CODE_SEPARATOR, normalCode } from '../../../core/scenario/text/code.ts';
import { printSettings } from '../../../core/scenario/text/print.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import type { Verdict } from '../../../core/sim/protocol/claims.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { advanceFor } from '../../../store/advance.ts';
import { loadSubject } from '../../document/catalog/read-subject.ts';
import { session } from '../../document/session/session.ts';

/** How long a new run is computed before it is shown, in wall-clock ms. This catches code that fails at once. */
const TRIAL_MS = 15;

export type Taken =
  /** The session now runs the code. */
  | { readonly kind: 'shown' }
  /** The session keeps the previous run. `stops`: the code runs, but soon fails. */
  | { readonly kind: 'wrong' | 'stops'; readonly problems: readonly Problem[] };

/** The last scenario that the editor produced, until something else changes the run. */
let typed: Scenario | undefined;

/**
 * Whether the current run's code came from the editor, where the user may have typed more since. Call it once per
 * change: undo and redo return to the same scenarios, and the editor must follow those.
 */
export function isTyped(): boolean {
  const is = typed !== undefined && isSameScenario(typed, session.getState().simulation.scenario);
  if (!is) typed = undefined;
  return is;
}

/** Counts calls, so that only the latest one is applied. */
let latestCall = 0;

/** `anyway`: the new run is shown even if it soon fails. */
export async function takeCode(code: string, anyway = false): Promise<Taken> {
  const { simulation: before, lineage } = session.getState();
  if (normalCode(code) === before.scenario.code?.text) return { kind: 'shown' };
  latestCall += 1;
  const thisCall = latestCall;
  const text = `${printSettings(before.scenario, before.protocol)}\n${CODE_SEPARATOR}\n${code}`;
  const read = await loadSubject(text);
  if (!read.ok) return { kind: 'wrong', problems: read.error };
  if (thisCall !== latestCall || session.getState().lineage !== lineage) return { kind: 'shown' };
  const { cursor, window, simulation } = session.getState();
  // The run was edited elsewhere meanwhile.
  if (!isSameScenario(simulation.scenario, before.scenario)) return takeCode(code, anyway);
  const { comments } = before.scenario;
  const next = advanceFor(
    begin({ ...read.value.scenario, ...(comments && { comments }) }, read.value.protocol),
    Math.max(cursor, window.to),
    TRIAL_MS,
  );
  const problems = errorsIn(next.verdicts);
  if (problems.length > 0 && !anyway) return { kind: 'stops', problems };
  typed = next.scenario;
  session.revise(next, strings.editTheCode);
  return { kind: 'shown' };
}

/** Errors that stopped a process or a claim: most messages name the line (`S2, line 23: …`). */
export function errorsIn(verdicts: readonly Verdict[]): readonly Problem[] {
  return verdicts.flatMap(({ claim, holds, message }) => {
    if (holds !== false || !(claim === 'The code runs without errors' || / has an error: /.test(message))) return [];
    const [, path = '', line, said = ''] = /^(.*?)[,:] line (\d+): (.*)$/s.exec(message) ?? [];
    return [line === undefined ? { path: '', message } : { path, line: Number(line), message: said }];
  });
}
