import { fail, type Result } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { parseScenario } from '../../../core/scenario/text-or-json.ts';
import type { Subject } from '../../../store/side-by-side.ts';

/** The run's scenario with this line of text as its only fault or request. Fails with the first problem. */
export function parseLine({ protocol, scenario }: Subject, line: string): Result<Scenario, string> {
  const { code: _, ...settings } = scenario;
  const bare = printText({ ...settings, workload: [], faults: [], flaws: [], title: '', notes: '' }, protocol);
  const parsed = parseScenario(`${bare}\n${line}`, () => protocol);
  return parsed.ok ? parsed : fail(parsed.error[0]?.message ?? line);
}
