/** The faults of a test on one line: a scenario's fault lines, separated by semicolons. */
import * as v from 'valibot';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { printFaultLine } from '../../core/scenario/text/print.ts';
import { readTimedLine } from '../../core/scenario/text/read-timed-line.ts';
import { isAddress } from '../../core/sim/staging/lines.ts';
import { faultsSchema } from './faults.ts';
import type { TestSettings } from './settings.ts';

const TIME_FIELDS = ['at', 'until', 'by', 'delay'];

export function printFaults(faults: readonly Fault[]): string {
  return faults.map(printFaultLine).join('; ');
}

export function readFaults(text: string, settings: TestSettings): Result<readonly Fault[], string> {
  const faults: unknown[] = [];
  for (const line of text.split(/[;\n]/).map((part) => part.trim())) {
    if (line === '') continue;
    if (/^when\b/.test(line))
      return fail(`${quote(line)} has a condition, but a test needs a time, as in "@1s crash n0"`);
    const timed = line.startsWith('@') ? readTimedLine(line.split(/\s+/)) : undefined;
    if (timed?.ok === false) return timed;
    if (timed?.value.list !== 'faults')
      return fail(`${quote(line)} is not a fault such as "@1s..3s partition n0/n1,n2"`);
    const why = whyStaged(timed.value.entry);
    if (why !== undefined) return fail(`${quote(line)} ${why}`);
    const fields = Object.entries(timed.value.entry).map(([key, value]) => [
      key,
      TIME_FIELDS.includes(key) ? toMicros(value) : value,
    ]);
    faults.push({ bothWays: true, ...Object.fromEntries(fields) });
  }
  const parsed = v.safeParse(faultsSchema(settings), faults);
  return parsed.success ? ok(parsed.output) : fail(parsed.issues[0].message);
}

/** Only the simulator resolves these. A role is refused later, as an unknown node. */
function whyStaged(entry: Readonly<Record<string, unknown>>): string | undefined {
  if (typeof entry.message === 'string' && !isAddress(entry.message))
    return 'names a kind of message, but a test needs the address of one, as in "n0-n1.3"';
  const setting = ['for', 'after', 'ends', 'afterEvent'].find((name) => name in entry);
  return setting && `has ${setting}=, but a test takes only times, as in "@1s..3s crash n0"`;
}

function toMicros(ms: unknown): unknown {
  return Array.isArray(ms) ? ms.map(toMicros) : Math.round(Number(ms) * 1000);
}
