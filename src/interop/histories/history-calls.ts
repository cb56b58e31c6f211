/** Pairs the entries of a Jepsen history: each invocation with its completion. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import type { Edn } from './edn.ts';
import type { Entry } from './jepsen-entries.ts';

/** The invocation, and how it ended. Times are positions in the history: its order is the order of real time. */
export interface Call
  extends Omit<Entry, 'type' | 'process'>,
    Pick<Operation, 'client' | 'invoke' | 'return' | 'status'> {
  /** The value of an `:ok`. */
  readonly answer: Edn;
}

/** `:info` and invocations without a completion may have happened; `:fail` certainly did not. */
export function callsOf(entries: readonly Entry[]): Result<readonly Call[], string> {
  const calls: Call[] = [];
  const open = new Map<string, number>();
  for (const [at, entry] of entries.entries()) {
    const { process, type, f, key, value, final, where } = entry;
    const index = open.get(process);
    const isNumbered = /^\d+$/.test(process);
    if (type === 'invoke') {
      if (index !== undefined && process === '')
        return fail(`${where}: :process is missing, and transactions that overlap need it`);
      if (index !== undefined) return fail(`${where}: process ${process} asks again before it has its answer`);
      open.set(process, calls.length);
      const client = isNumbered ? `C${process}` : process;
      calls.push({ f, key, value, final, where, client, invoke: at, return: null, status: 'unknown', answer: null });
      continue;
    }
    const asked = calls[index ?? -1];
    // Like the nemesis, other helpers of a test have a name and only report.
    if (asked === undefined && type === 'info' && !isNumbered) continue;
    if (index === undefined || asked === undefined)
      return fail(
        `${where}: process ${process} has an answer but asked nothing; is the beginning of the history missing?`,
      );
    if (asked.f !== f)
      return fail(`${where}: process ${process} asked for ${quote(asked.f)} and is answered ${quote(f)}`);
    open.delete(process);
    if (type !== 'info') calls[index] = { ...asked, return: at, status: type, answer: type === 'ok' ? value : null };
  }
  return ok(calls);
}
