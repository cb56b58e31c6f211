/**
 * Splits labels into ids and values. A label is a cell, a caption, or a text that was put into a sentence, such as
 * `x=3`, `vote? 2` or `S1 and S2`.
 */

import { memoize } from '../../core/base/memoize.ts';
import { exactLength } from '../../core/base/words.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';

type Run = Pick<Simulation, 'scenario' | 'trace'>;

const QUOTATION = /“([^”]*)”|«([^»]*)»|"([^"]*)"/g;
/** A vector, a length of time, or a word with what is joined to it: `x=3`, `x+=a`, `19.P2`, `lock-1`, `$10`, `S1`, `red`. */
const TOKEN =
  /\[[\d, ]+\]|\d[\d.,]*\s[mµ]?s\b|\$?[\p{sc=Latin}\d]+(?:(?:\+?=|[.,-](?=\d)|(?<=\d)\.)[\p{sc=Latin}\d]+)*/gu;

/** A protocol writes their ids, and an author may write the names that the scenario gives. */
export function processesIn({ scenario, trace }: Run, labels: readonly string[]): readonly ProcessId[] {
  const ids = labels.flatMap(tokensOf).filter((token) => trace.lanes.includes(token));
  const isNamed = (name: string) => labels.some((label) => hasName(label, name));
  const named = Object.entries(scenario.names ?? {}).flatMap(([id, name]) => (isNamed(name) ? id : []));
  return [...new Set([...ids, ...named])];
}

function tokensOf(label: string): readonly string[] {
  return label.match(TOKEN) ?? [];
}

function hasName(text: string, name: string): boolean {
  const [before, ...rest] = text.split(name);
  return name !== '' && rest.some((after, index) => !/^\w/.test(after) && !/\w$/.test(rest[index - 1] ?? before ?? ''));
}

/** An assignment also gives a word that it assigns, since a cell may hold only that: `x=red` and `red`. */
export function valuesIn({ scenario, trace }: Run, labels: readonly string[]): readonly string[] {
  const words = ownWords(scenario);
  const tokens = labels
    .flatMap(tokensOf)
    .filter((token) => !trace.lanes.includes(token) && (/[\d=]/.test(token) || words.has(token)));
  const assigned = tokens.flatMap((token) => /=(\D+)$/.exec(token)?.[1] ?? []);
  const quoted = labels
    .flatMap((label) => [...label.matchAll(QUOTATION)])
    .map(([, curly, angled, straight]) => curly ?? angled ?? straight ?? '');
  return [...new Set([...tokens.map(inOneSpelling), ...assigned, ...quoted])];
}

/** `1,500` is `1500`, and `0.12 s` is `120 ms`. Seconds with three decimals are a point in time, and no length. */
function inOneSpelling(token: string): string {
  const [, digits, unit] = /^(\d{1,3}(?:,\d{3})+|[\d.]+)(?:\s([mµ]?s))?$/.exec(token) ?? [];
  if (digits === undefined || /\.\d{3}\ss$/.test(token)) return token;
  const number = digits.replaceAll(',', '');
  const micros = unit === 's' ? 1_000_000 : unit === 'ms' ? 1_000 : 1;
  return unit === undefined ? number : exactLength(Math.round(Number(number) * micros));
}

/** Whether a label, such as a cell or a caption, has one of these ids or values. */
export function hasAnyOf(label: string, data: readonly string[]): boolean {
  const known = data.map(comparable);
  return [label, ...tokensOf(label)].some((token) => known.includes(comparable(token)));
}

/** Whether a label has one of them, and no other number or assignment. */
export function hasOnly(label: string, data: readonly string[]): boolean {
  const tokens = tokensOf(label).filter((token) => /[\d=]/.test(token));
  return data.includes(label) || (hasAnyOf(label, data) && tokens.every((token) => hasAnyOf(token, data)));
}

/** Like `hasOnly`, but a bare digit is not enough. It is too easily that of a term or a count. */
export function carries(label: string, data: readonly string[]): boolean {
  const distinct = data.filter((one) => !/^\d$/.test(one));
  return hasAnyOf(label, distinct) && hasOnly(label, data);
}

function comparable(token: string): string {
  return inOneSpelling(token).replace(/[$\s]/g, '');
}

/** The keys and values of its requests. */
export const ownWords = memoize(({ workload }: Scenario): ReadonlySet<string> => {
  const all = workload.flatMap(({ key, value, expected, args = {} }) => [key, value, expected, ...Object.values(args)]);
  return new Set(all.filter((one) => typeof one === 'string'));
});

/** Blue then stands for that value, and cannot mark the present step. */
export function hasBlueValue(scenario: Scenario): boolean {
  return ownWords(scenario).has('blue');
}
