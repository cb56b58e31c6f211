/** A run as a log that ShiViz reads with its usual expression: the words of an event, and below them its host and clock. */
import { ticks } from '../../core/model/trace/causality.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';

/** Two words, put before such as the expression would take for a host and its clock. */
const GUARD = 'the event';

/** Event by event, of those that logical clocks count; `words` says what happened. */
export function* toShiviz(trace: Trace, words: (event: EventId) => string): Generator<string> {
  const hosts = hostNames(trace.lanes);
  for (let id = 0; id < trace.length; id += 1)
    if (ticks(trace, id)) yield `${oneLine(words(id))}\n${hosts[trace.lane(id)]} ${clockOf(trace, id, hosts)}\n`;
}

function clockOf(trace: Trace, id: EventId, hosts: readonly string[]): string {
  const entries: string[] = [];
  trace.vectorOf(id).forEach((counter, lane) => {
    if (counter > 0) entries.push(`${JSON.stringify(hosts[lane])}:${counter}`);
  });
  return `{${entries.join(',')}}`;
}

/** `.` stops at every kind of line end, and `word {…}` reads as a clock. */
function oneLine(words: string): string {
  const line = words.replace(/[\s\u2028\u2029]+/g, ' ').trim();
  return line === '' || /^\S* \{.*\}/.test(line) ? `${GUARD} ${line}`.trim() : line;
}

/** Names without white space, no two the same. */
function hostNames(lanes: readonly string[]): readonly string[] {
  const taken = new Set<string>();
  return lanes.map((lane) => {
    const plain = lane.replace(/\s+/g, '_');
    let name = plain;
    for (let number = 2; taken.has(name); number += 1) name = `${plain}_${number}`;
    taken.add(name);
    return name;
  });
}
