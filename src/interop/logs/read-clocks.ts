/** Second pass over one execution: the clocks as numbers, each host's own counters checked and its events put in order. */

import { countWhile } from '../../core/base/count-while.ts';
import { fail, ok, type Problem, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { thousands } from '../../core/base/words.ts';
import { type Irregular, MAX_CLOCK_CELLS, MAX_LOG_HOSTS } from './imported-log.ts';
import type { MatchedEvent, MatchedExecution } from './match-events.ts';
import { refusal } from './reading.ts';

/**
 * The clocks of one execution: what each event says it knows of other hosts, as pairs in one long row. Counters count
 * the events that are in the log, whatever counts are missing or repeated there.
 */
export interface Clocks {
  readonly hosts: readonly string[];
  /** By event, in order of the text. */
  readonly lane: Int32Array;
  readonly own: Int32Array;
  /** The pairs of event e are those in [starts[e], starts[e + 1]). */
  readonly starts: Int32Array;
  readonly pairs: { readonly lane: Int32Array; readonly counter: Int32Array };
  /** By lane: its events, the one with own counter k at k − 1. */
  readonly byCounter: readonly Int32Array[];
  /** The pairs that name an event which is not in the log: they stand for the last one before it. */
  readonly unlogged: ReadonlySet<number>;
  readonly missingCounts: Irregular;
  readonly repeatedCounts: Irregular;
}

/** With the counts as they are written. */
type WrittenClocks = Omit<Clocks, 'unlogged' | 'missingCounts' | 'repeatedCounts'>;

export const OWN_COUNTER_RULE = 'a receiver raises only its own counter';

const SLICE = 2_000;
/** Room for the most hosts, with long names. */
const LONGEST_CLOCK = 250 * MAX_LOG_HOSTS;
const LARGEST = 2 ** 31 - 1;

/** Yields the share of the events that have been read. */
export function* readClocks({ events }: MatchedExecution): Generator<number, Result<Clocks>> {
  const lanes = lanesOf(events);
  const refused = tooMuch(lanes.size, events.length);
  if (refused !== undefined) return fail([refused]);
  const hosts = [...lanes.keys()];
  const lane = new Int32Array(events.length);
  const own = new Int32Array(events.length);
  const starts = new Int32Array(events.length + 1);
  const pairLane: number[] = [];
  const pairCounter: number[] = [];
  for (const [index, event] of events.entries()) {
    const entries = readClock(event);
    if (!entries.ok) return entries;
    lane[index] = lanes.get(event.host) ?? 0;
    for (const [host, counter] of entries.value) {
      if (host === event.host) own[index] = counter;
      else if (counter > 0) {
        const known = lanes.get(host);
        if (known === undefined) return fail([stranger(event, host, hosts)]);
        pairLane.push(known);
        pairCounter.push(counter);
      }
    }
    starts[index + 1] = pairLane.length;
    if (index % SLICE === SLICE - 1) yield index / events.length;
  }
  const byCounter = orderHosts(events, hosts, lane, own);
  if (!byCounter.ok) return byCounter;
  const pairs = { lane: Int32Array.from(pairLane), counter: Int32Array.from(pairCounter) };
  const clocks: WrittenClocks = { hosts, lane, own, starts, pairs, byCounter: byCounter.value };
  const unknown = firstUnknown(events, clocks);
  return unknown === undefined ? ok(recounted(events, clocks)) : fail([unknown]);
}

function lanesOf(events: readonly MatchedEvent[]): Map<string, number> {
  const lanes = new Map<string, number>();
  for (const { host } of events) if (!lanes.has(host)) lanes.set(host, lanes.size);
  return lanes;
}

function tooMuch(hosts: number, events: number): Problem | undefined {
  if (hosts > MAX_LOG_HOSTS)
    return problem(`the log names ${thousands(hosts)} hosts; at most ${thousands(MAX_LOG_HOSTS)} are drawn`);
  if (hosts * events <= MAX_CLOCK_CELLS) return undefined;
  const most = thousands(MAX_CLOCK_CELLS);
  return problem(
    `${thousands(events)} events of ${thousands(hosts)} hosts make ${thousands(hosts * events)} clock entries; at most ${most} are held`,
  );
}

/** One clock, its entries checked. */
function readClock(event: MatchedEvent): Result<readonly (readonly [string, number])[]> {
  const { host, clock, line } = event;
  if (host === '') return refusal('the host has no name: expected it before the clock, e.g. `A {"A":1}`', line);
  if (clock.length > LONGEST_CLOCK)
    return refusal(`the clock of ${quote(host)} has more than ${thousands(LONGEST_CLOCK)} characters`, line);
  let json: unknown;
  try {
    // TLC prints the clock inside a TLA+ string, so its quotes are escaped.
    json = JSON.parse(/^\s*\{\s*\\"/.test(clock) ? clock.replaceAll('\\"', '"') : clock);
  } catch {
    return refusal(
      `the clock of ${quote(host)} is not JSON: expected e.g. {${quote(host)}:1}, found ${shortened(clock)}`,
      line,
    );
  }
  if (json === null || typeof json !== 'object' || Array.isArray(json))
    return refusal(
      `the clock of ${quote(host)} is no JSON object: expected e.g. {${quote(host)}:1}, found ${shortened(clock)}`,
      line,
    );
  const entries = Object.entries(json as Readonly<Record<string, unknown>>);
  for (const [name, counter] of entries) {
    if (typeof counter !== 'number' || !Number.isInteger(counter) || counter < 0) {
      const found = shortened(JSON.stringify(counter));
      return refusal(
        `the clock of ${quote(host)} has ${found} for ${quote(name)}: expected a whole number from 0`,
        line,
      );
    }
    if (counter > LARGEST)
      return refusal(
        `the clock of ${quote(host)} has ${counter} for ${quote(name)}: expected at most ${LARGEST}`,
        line,
      );
  }
  if (!Object.hasOwn(json, host))
    return refusal(`the clock of ${quote(host)} has no entry for ${quote(host)} itself: expected its own count`, line);
  return ok(entries as (readonly [string, number])[]);
}

function stranger({ host, line }: MatchedEvent, named: string, hosts: readonly string[]): Problem {
  const some = hosts.slice(0, 5).join(', ');
  const known = hosts.length > 5 ? `${some} and ${hosts.length - 5} more` : some;
  return problem(
    `the clock of ${quote(host)} names ${quote(named)}, but no event is of that host (hosts: ${known})`,
    line,
  );
}

/** Each host's events by its own counter: wherever they stand in the text. A host that begins to count anew is in another execution. */
function orderHosts(
  events: readonly MatchedEvent[],
  hosts: readonly string[],
  lane: Int32Array,
  own: Int32Array,
): Result<readonly Int32Array[]> {
  const lists: number[][] = hosts.map(() => []);
  for (let event = 0; event < lane.length; event += 1) lists[lane[event] as number]?.push(event);
  const ordered: Int32Array[] = [];
  for (const [at, list] of lists.entries()) {
    const counter = (event: number | undefined) => (event === undefined ? 0 : (own[event] as number));
    const sorted = Int32Array.from(list).sort((a, b) => counter(a) - counter(b) || a - b);
    const restarts = list.filter((event) => counter(event) === counter(sorted[0]));
    const first = list.indexOf(restarts[0] ?? 0);
    const again = restarts.findIndex((event, index) => event !== list[first + index]);
    const wrong = counter(sorted[0]) === 0 ? 0 : again;
    if (wrong >= 0) return fail([wrongCount(events, hosts[at] ?? '', sorted, wrong, counter)]);
    ordered.push(sorted);
  }
  return ok(ordered);
}

function wrongCount(
  events: readonly MatchedEvent[],
  host: string,
  sorted: Int32Array,
  wrong: number,
  counter: (event: number | undefined) => number,
): Problem {
  const event = sorted[wrong];
  const line = events[event ?? 0]?.line;
  const found = counter(event);
  if (wrong === 0)
    return problem(`the own count of ${quote(host)} starts at ${found}: expected 1 at its first event`, line);
  const before = events[sorted[wrong - 1] ?? 0]?.line;
  return problem(
    `${quote(host)} has two events with own count ${found}, the other in line ${before}: expected a delimiter between executions`,
    line,
  );
}

/** Numbers each host's events 1, 2, 3, and so on. Of events with one count, others know only the first for sure. */
function recounted(events: readonly MatchedEvent[], written: WrittenClocks): Clocks {
  const own = new Int32Array(events.length);
  const missingCounts = { count: 0, first: 0 };
  const repeatedCounts = { count: 0, first: 0 };
  const counts = written.byCounter.map((sorted) => sorted.map((event) => written.own[event] as number));
  written.byCounter.forEach((sorted, lane) => {
    sorted.forEach((event, index) => {
      own[event] = index + 1;
      const step = (written.own[event] as number) - (counts[lane]?.[index - 1] ?? 0);
      if (step === 1) return;
      const [irregular, line] = [step === 0 ? repeatedCounts : missingCounts, events[event]?.line ?? 0];
      irregular.count += Math.abs(step - 1);
      irregular.first = Math.min(irregular.first || line, line);
    });
  });
  const unlogged = new Set<number>();
  if (missingCounts.count + repeatedCounts.count === 0) return { ...written, unlogged, missingCounts, repeatedCounts };
  const counter = written.pairs.counter.map((count, pair) => {
    const sorted = counts[written.pairs.lane[pair] as number] ?? new Int32Array();
    const smaller = countWhile(sorted, (other) => other < count);
    if (sorted[smaller] === count) return smaller + 1;
    unlogged.add(pair);
    return smaller;
  });
  return { ...written, own, pairs: { ...written.pairs, counter }, unlogged, missingCounts, repeatedCounts };
}

/** The first clock that knows of an event which its host never had. */
function firstUnknown(events: readonly MatchedEvent[], clocks: WrittenClocks): Problem | undefined {
  for (const [index, { host, line }] of events.entries()) {
    for (let pair = clocks.starts[index] as number; pair < (clocks.starts[index + 1] as number); pair += 1) {
      const lane = clocks.pairs.lane[pair] as number;
      const counter = clocks.pairs.counter[pair] as number;
      const had = clocks.own[clocks.byCounter[lane]?.at(-1) ?? -1] ?? 0;
      if (counter <= had) continue;
      const of = clocks.hosts[lane];
      return problem(
        `the clock of ${quote(host)} knows of event ${counter} of ${quote(of ?? '')}, which counts only to ${had}: either lines are missing, or the program breaks the rule that ${OWN_COUNTER_RULE}`,
        line,
      );
    }
  }
  return undefined;
}

function problem(message: string, line?: number): Problem {
  return { path: '', message, ...(line === undefined ? {} : { line }) };
}

const LONGEST_QUOTE = 60;

function shortened(written: string): string {
  const text = written.replace(/\s+/g, ' ');
  return text.length > LONGEST_QUOTE ? `${text.slice(0, LONGEST_QUOTE)}…` : text;
}
