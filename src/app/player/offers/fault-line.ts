/** Prints and parses a single fault as one line of scenario text. */
import * as strings from '#strings/popover.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { Fault, Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { session } from '../../document/session/session.ts';

export function parseFault(line: string): Result<Fault, string> {
  const { protocol } = session.getState().simulation;
  if (line.includes('\n')) return fail(strings.oneFaultOnOneLine);
  const { recording } = session.getState();
  if (recording !== undefined) return recording.parseFault(line);
  const parsed = parseText(`${printText(bare(), protocol)}\n${line}`, () => protocol);
  if (!parsed.ok) return fail(parsed.error[0]?.message ?? strings.thisIsNotAFault);
  const [fault] = parsed.value.faults;
  return fault === undefined ? fail(strings.writeAFaultLike) : ok(fault);
}

/** The current scenario reduced to the context that a fault line needs, such as its processes, keys and model. */
function bare(): Scenario {
  const { code: _, rules: __, ...scenario } = session.getState().simulation.scenario;
  return {
    ...scenario,
    title: '',
    notes: '',
    faults: [],
    flaws: [],
  };
}
