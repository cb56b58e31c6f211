/** Parses and prints durations (integer µs) and probabilities (multiples of one millionth). */
import { own } from '../base/own.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { quote } from '../base/sentences.ts';
import type { Micros } from '../model/scenario.ts';

const UNITS: Readonly<Record<string, number>> = { us: 1, ms: 1_000, s: 1_000_000, min: 60_000_000 };
/** At most ten digits and nine decimals, which keeps the BigInt arithmetic small. */
const DURATION = /^([+-]?)(\d{1,10})(?:\.(\d{1,9}))?([a-zµ]*)$/;
const PERCENT = /^(\d{1,3})(?:\.(\d{1,9}))?%$/;
const PLAIN = /^(\d{1,3})(?:\.(\d{1,9}))?$/;
const PARTS = 1_000_000;

/** Parses `180ms`, `-1.5s` or `10min` into integer µs. */
export function readDuration(text: string): Result<Micros, string> {
  const [, sign, whole, decimals = '', unit] = DURATION.exec(text) ?? [];
  if (/\d,\d/.test(text))
    return fail(`${quote(text)} has a comma, which can mean several things: write 1.5s, 1500ms or 1..5s`);
  if (whole === undefined || unit === undefined) return fail(`${quote(text)} is no duration, such as 180ms or 1.5s`);
  if (unit === '') return fail(`${quote(text)} needs a unit: us, ms, s or min`);
  const scale = own(UNITS, unit);
  if (scale === undefined) return fail(`${quote(unit)} is no unit of time: us, ms, s or min`);
  const micros = scaled(whole, decimals, scale);
  if (micros === undefined) return fail(`${quote(text)} is finer than a microsecond`);
  return ok(sign === '-' && micros !== 0 ? -micros : micros);
}

/** The canonical text of a duration, in the largest of `s`, `ms` and `us` that it reaches. */
export function printDuration(micros: Micros): string {
  const unit = unitOf(micros);
  return `${inUnit(micros, unit)}${unit}`;
}

/** Parses `150..300ms`, `500us..2s`, or a single duration for both ends. */
export function readDurations(text: string): Result<readonly [Micros, Micros], string> {
  const [lowText = '', highText, ...rest] = text.split('..');
  if (rest.length > 0) return fail(`${quote(text)} is no range, such as 150..300ms`);
  if (highText === undefined) {
    const both = readDuration(lowText);
    return both.ok ? ok([both.value, both.value]) : both;
  }
  const high = readDuration(highText);
  if (!high.ok) return high;
  const bare = /^[+-]?[\d.]+$/.test(lowText);
  const low = readDuration(bare ? `${lowText}${/[a-z]+$/.exec(highText)?.[0] ?? ''}` : lowText);
  return low.ok ? ok([low.value, high.value]) : low;
}

/** The canonical text of a range. A shared unit is written once, and equal ends as one duration. */
export function printDurations([low, high]: readonly [Micros, Micros]): string {
  if (low === high) return printDuration(low);
  const unit = unitOf(high);
  const shared = low === 0 || unitOf(low) === unit;
  return `${shared ? inUnit(low, unit) : printDuration(low)}..${inUnit(high, unit)}${unit}`;
}

/** Parses `30%` or `0.3` into a non-negative number with at most 6 decimals. */
export function readProbability(text: string): Result<number, string> {
  const percent = PERCENT.exec(text);
  const [, whole, decimals = ''] = percent ?? PLAIN.exec(text) ?? [];
  if (whole === undefined) return fail(`${quote(text)} is no probability, such as 30% or 0.3`);
  const parts = scaled(whole, decimals, percent ? PARTS / 100 : PARTS);
  if (parts === undefined) return fail(`${quote(text)} is finer than one in a million`);
  return ok(parts / PARTS);
}

/** The canonical text of a probability, in percent. */
export function printProbability(probability: number): string {
  return `${decimal(Math.round(probability * PARTS), PARTS / 100)}%`;
}

/** A duration for labels: `180 ms`, `3.2 s`. */
export function formatMicros(micros: Micros): string {
  const unit = unitOf(micros);
  return `${inUnit(micros, unit).replace('-', '−')} ${unit === 'us' ? 'µs' : unit}`;
}

function unitOf(micros: Micros): 'us' | 'ms' | 's' {
  const size = Math.abs(micros);
  if (size >= 1_000_000 || size === 0) return 's';
  return size >= 1_000 ? 'ms' : 'us';
}

function inUnit(micros: Micros, unit: 'us' | 'ms' | 's'): string {
  return decimal(micros, own(UNITS, unit) ?? 1);
}

/** Exact decimal notation of `count / scale`, where `scale` is a power of ten. */
function decimal(count: number, scale: number): string {
  if (count % scale === 0) return String(count / scale);
  const size = Math.abs(count);
  const width = String(scale).length - 1;
  const decimals = String(size % scale)
    .padStart(width, '0')
    .replace(/0+$/, '');
  return `${count < 0 ? '-' : ''}${Math.floor(size / scale)}.${decimals}`;
}

/** `whole.decimals × scale`, or undefined if that is not an integer. Uses BigInt to avoid floating-point error. */
function scaled(whole: string, decimals: string, scale: number): number | undefined {
  const parts = BigInt(decimals === '' ? '0' : decimals) * BigInt(scale);
  const divisor = 10n ** BigInt(decimals.length);
  if (parts % divisor !== 0n) return undefined;
  return Number(BigInt(whole) * BigInt(scale) + parts / divisor);
}
