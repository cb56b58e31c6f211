/** A test's settings as flags, in both directions. The command line and the page share them. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { printFaults } from './fault-text.ts';
import {
  DEFAULT_SETTINGS,
  LATENCY_DISTRIBUTIONS,
  NEMESIS_NAMES,
  settingsOf,
  settingsProblem,
  type TestSettings,
} from './settings.ts';
import type { Trial } from './shrink-test.ts';
import { TOPOLOGY_NAMES, WORKLOAD_NAMES } from './workloads/workload.ts';
import { workloadProblem } from './workloads/workloads.ts';

type Values = Readonly<Record<string, string | boolean | undefined>>;

class BadFlag extends Error {}

/** Web pages and word processors turn `--` into a dash. */
const TYPOGRAPHIC_DASH = /^[–—−][-–—−]?(?=[a-z])/;

/** The ranges of numbers are left to `settingsProblem`. */
const READERS: {
  readonly [Name in Exclude<keyof TestSettings, 'hard'>]-?: (
    text: string,
    flag: string,
    nodeCount: number,
  ) => TestSettings[Name];
} = {
  workload: (text, flag) => readChoice(text.replace(/^=/, ''), flag, WORKLOAD_NAMES),
  nodeCount: numberOf,
  concurrency(text, flag, nodeCount) {
    if (/^\d+n?$/.test(text)) return Number.parseInt(text, 10) * (text.endsWith('n') ? nodeCount : 1);
    throw new BadFlag(`--${flag} takes a number of clients such as 4, or 2n for two per node, not "${text}"`);
  },
  rate: numberOf,
  topology: (text, flag) => readChoice(text, flag, TOPOLOGY_NAMES),
  availability(text, flag) {
    const share = text === 'total' ? 1 : numberOf(text);
    if (share >= 0 && share <= 1) return share;
    throw new BadFlag(`--${flag} takes total or a number from 0 to 1, not "${text}"`);
  },
  consistencyModels: (text) => (listOf(text).length > 0 ? listOf(text) : [text]),
  keyCount: numberOf,
  maxTxnLength: numberOf,
  maxWritesPerKey: numberOf,
  seed: numberOf,
  timeLimit: numberOf,
  latency: numberOf,
  latencyDist: (text, flag) => readChoice(text, flag, LATENCY_DISTRIBUTIONS),
  nemesis: (text, flag) => listOf(text).map((name) => readChoice(name, flag, NEMESIS_NAMES)),
  nemesisInterval: numberOf,
};

export const SETTING_FLAGS: readonly string[] = Object.keys(READERS).map(flagOf);

/** `values` has the text of each flag. The settings that it returns can be run. */
export function readSettings(values: Values, nodeCount: number): Result<TestSettings, string> {
  try {
    const given = Object.entries(READERS).flatMap(([name, read]) => {
      const text = values[flagOf(name)];
      return typeof text === 'string' ? [[name, read(text, flagOf(name), nodeCount)]] : [];
    });
    const hard = values.hard === true || values.seed === undefined;
    const settings = settingsOf({ nodeCount, ...Object.fromEntries(given), ...(hard && { hard }) });
    const problem = settingsProblem(settings) ?? workloadProblem(settings);
    return problem === undefined ? ok(settings) : fail(problem);
  } catch (error) {
    if (error instanceof BadFlag) return fail(error.message);
    throw error;
  }
}

/** The words after `lightcone` that run this trial, quoted for a shell. */
export function commandFor(
  { settings, faults }: Trial,
  { bin, args }: { readonly bin: string; readonly args: readonly string[] },
): string {
  const { workload, seed, hard, ...rest } = faults === undefined ? settings : { ...settings, nemesis: [] };
  const usual = new Map(Object.entries({ ...DEFAULT_SETTINGS, concurrency: settings.nodeCount }));
  const flags = Object.entries(rest)
    .filter(([name, value]) => String(value ?? '') !== String(usual.get(name) ?? ''))
    .flatMap(([name, value]) => [`--${flagOf(name)}`, String(value)]);
  const words = ['test', '-w', workload, '--bin', bin, ...flags, ...(hard ? ['--hard'] : []), '--seed', String(seed)];
  if (faults !== undefined && faults.length > 0) words.push('--faults', printFaults(faults));
  if (args.length > 0) words.push('--', ...args);
  return words.map(shellWord).join(' ');
}

function flagOf(setting: string): string {
  return setting.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Quotes a word for a POSIX shell, if it needs quotes. */
export function shellWord(word: string): string {
  return /^[\w./,:=+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

export function withPlainDashes(word: string): string {
  return word.replace(TYPOGRAPHIC_DASH, word.length === 2 ? '-' : '--');
}

function readChoice<Choice extends string>(text: string, flag: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((other) => other === text);
  if (choice === undefined) throw new BadFlag(`--${flag} takes ${choices.join(', ')}, not "${text}"`);
  return choice;
}

/** Maelstrom reads some numbers as Clojure does, which allows `1/2`. */
export function numberOf(text: string): number {
  const ratio = /^(\d+)\/(\d+)$/.exec(text);
  if (ratio !== null) return Number(ratio[1]) / Number(ratio[2]);
  return text.trim() === '' ? Number.NaN : Number(text);
}

export function listOf(text: Values[string]): readonly string[] {
  return typeof text === 'string' ? text.split(/[\s,]+/).filter((word) => word !== '') : [];
}
