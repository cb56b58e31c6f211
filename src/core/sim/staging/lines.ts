/** The parts that faults and requests have in common: their times, and the processes that they name. */

import type { Fault, Micros, ProcessId, Request, TrueTime } from '../../model/scenario.ts';

export type Line = Fault | Request;
export type Times = readonly [at: TrueTime, until: TrueTime | undefined];

export function timesOf(line: Line): Times {
  if ('kind' in line) return [line.at, 'until' in line ? line.until : undefined];
  return 'at' in line.when ? [line.when.at, undefined] : [line.when.from, line.when.until];
}

/** The first time after `time` at which a regular request comes, if it goes on for so long. */
export function tickAfter(
  { from, every }: { readonly from: TrueTime; readonly every: Micros },
  time: TrueTime,
): TrueTime {
  return from + (Math.floor((time - from) / every) + 1) * every;
}

export function withTimes<One extends Line>(line: One, [at, until]: Times): One {
  if (!('kind' in line)) return { ...line, when: 'at' in line.when ? { at } : { ...line.when, from: at, until } };
  const moved = { ...line, at, until };
  return until === undefined ? without(moved, 'until') : moved;
}

/** The same line, of the same length, at another time. */
export function startingAt<One extends Line>(line: One, at: TrueTime): One {
  const [from, until] = timesOf(line);
  return withTimes(line, [at, until === undefined ? undefined : until + at - from]);
}

/** For an optional field. */
export function without<One extends object>(line: One, field: string): One {
  const copy = { ...line };
  Reflect.deleteProperty(copy, field);
  return copy;
}

/** Replaces each word that stands for a process. Those in a message's address or kind stay. */
export function withProcesses<One extends Line>(line: One, processOf: (word: string) => ProcessId): One {
  const end = (word: string) => (word === '*' ? word : processOf(word));
  if ('process' in line) return { ...line, process: processOf(line.process) };
  if ('groups' in line) return { ...line, groups: line.groups.map((group) => group.map(processOf)) };
  if ('from' in line) return { ...line, from: end(line.from), to: end(line.to) };
  return 'via' in line && line.via !== undefined ? { ...line, via: processOf(line.via) } : line;
}

export function processesIn(line: Line): readonly string[] {
  const words: string[] = [];
  withProcesses(line, (word) => {
    words.push(word);
    return word;
  });
  return words;
}

/** Whether the text is meant as the address of one message, even if it is mistyped. */
export function isAddress(text: string): boolean {
  return /^[^\s"'=]*(?:\.|\d-|->)[^\s=]*$/.test(text);
}

/** The kind of message that a written fault hits, such as `Vote from S1`. */
export function messagesIn(line: Line): string | undefined {
  return 'message' in line && !isAddress(line.message) ? line.message : undefined;
}

/** Replaces each word that stands for a process in a kind of message. */
export function withPlaces(messages: string, processOf: (word: string) => ProcessId): string {
  return messages.replace(/(?<=\b(?:on|to|from) )\w+(?:, ?\w+)*/g, (list) =>
    list.replace(/\w+/g, (word) => processOf(word)),
  );
}

/** The condition that ends a written fault. */
export function endingOf(line: Line | undefined): string | undefined {
  return line && 'ends' in line ? line.ends : undefined;
}
