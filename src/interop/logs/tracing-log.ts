/** `trace_output.log` of DistributedClocks/tracing: a JSON record on each line. */

import { ok, type Result } from '../../core/base/result.ts';
import { thousands } from '../../core/base/words.ts';
import { type Edn, fieldOf, isList, isMap, nameOf, parseValues } from '../histories/edn.ts';
import { MAX_LOG_EVENTS } from './imported-log.ts';
import type { MatchedEvent, MatchedLog } from './match-events.ts';
import { refusal } from './reading.ts';

/** Records between two reports of progress. */
const SLICE = 2_000;

export function isTracingLog(text: string): boolean {
  return /^\s*\{.*"TracerIdentity"/.test(text.slice(0, 64 * 1024));
}

/** An event's words are its tag and its body. They are not in one piece in the log, so the result has a text of its own. */
export function* matchRecords(written: string): Generator<number, Result<MatchedLog>> {
  const events: MatchedEvent[] = [];
  const unread = { count: 0, first: 0 };
  let text = '';
  const lines = written.split('\n');
  for (const [index, line] of lines.entries()) {
    if (index % SLICE === 0) yield index / lines.length;
    if (line.trim() === '') continue;
    const values = /^\s*\{.*"TracerIdentity"/.test(line) ? parseValues(line, 'json') : undefined;
    const [record] = values?.ok === true && values.value.length === 1 ? values.value : [];
    if (record === undefined) {
      unread.count += 1;
      unread.first ||= index + 1;
      continue;
    }
    if (events.length === MAX_LOG_EVENTS)
      return refusal(`the log holds more than ${thousands(MAX_LOG_EVENTS)} events`, index + 1);
    const from = text.length;
    const body = jsonOf(fieldOf(record, 'Body'));
    text += `${nameOf(fieldOf(record, 'Tag') ?? '')}${body === '{}' || body === 'null' ? '' : ` ${body}`}`;
    const [host, clock] = [nameOf(fieldOf(record, 'TracerIdentity') ?? ''), jsonOf(fieldOf(record, 'VectorClock'))];
    events.push({
      host,
      clock,
      from,
      to: text.length,
      line: index + 1,
      fields: { TraceID: jsonOf(fieldOf(record, 'TraceID')) },
    });
  }
  if (events.length === 0) return refusal('the record is no JSON', unread.first);
  return ok({ text, executions: [{ label: 'execution 1', events }], unread });
}

/** With all digits of its 64-bit numbers. */
function jsonOf(value: Edn): string {
  if (isList(value)) return `[${value.map(jsonOf).join(',')}]`;
  if (isMap(value)) return `{${[...value].map(([key, inner]) => `${JSON.stringify(key)}:${jsonOf(inner)}`).join(',')}}`;
  return typeof value === 'object' && value !== null ? nameOf(value) : JSON.stringify(value);
}
