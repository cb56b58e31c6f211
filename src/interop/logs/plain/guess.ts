/** Guesses how to parse a log from a sample of each file. When unsure it finds no processes, rather than wrong ones. */
import { finderOf } from './find.ts';
import { knownTime } from './known-words.ts';
import { hashicorpMember } from './known-writers.ts';
import { type Line, overlap, textOf } from './line.ts';
import { FILE_IS_PROCESS, isBuiltIn, keyOf } from './log-hints.ts';
import { instantIn } from './merge.ts';
import { namedWriters } from './named-writers.ts';
import { MEANINGS, type Rule } from './plain-log.ts';
import { statementOf } from './role-phrases.ts';
import { tally } from './sample.ts';
import { tableOf, writerInRow } from './tables.ts';
import { fieldsOf, hasStem, nounOf, type Token, tokensOf, WORD } from './tokens.ts';
import { isProcessNoun, OWN_KEYS, PROCESS_KEYS, QUANTITY } from './vocabulary.ts';

const KNOWN = MEANINGS.filter((meaning) => meaning !== 'process').map((meaning): Rule => ({ meaning, by: 'known' }));
const KNOWN_WRITER: Rule = { meaning: 'process', by: 'known' };
const IN_SENTENCE: Rule = { meaning: 'process', by: 'sentence' };
/** Shares of the sample's lines. */
const NEARLY_ALL = 0.8;
const MOST = 0.5;
const MANY = 0.3;
const SOME = 0.05;
/** A field with more distinct values than this is probably a request id or a key, not a process. */
const MAX_GUESSED_PROCESSES = 40;
const MAX_GUESSED_FORMS = 16;
/** The writer's name is looked for only among the first few numbers of a line. */
const LAST_RANK = 4;

export function guessRules(samples: readonly (readonly Line[])[], refused: readonly Rule[]): Rule[] {
  const lines = samples.flat();
  const guessed = guessProcess(lines);
  const atPlaces = isData(guessed, samples) ? [] : guessed;
  const byFile = samples.length > 1 && samples.every((sample) => hasOneWriter(sample, atPlaces));
  const process = byFile ? [FILE_IS_PROCESS, ...atPlaces] : [...atPlaces, ...guessSentences(lines, atPlaces)];
  const allowed = process.filter((rule) => !isBuiltIn(rule) || !findsRefused(rule, refused, lines));
  return [...allowed, ...guessTicks(samples), ...KNOWN];
}

/**
 * Whether the rules match data, not processes: the numbers are not labelled as processes, and files that overlap in
 * time share some of them.
 */
function isData(rules: readonly Rule[], samples: readonly (readonly Line[])[]): boolean {
  const isBare = (rule: Rule) =>
    rule.by === 'place' &&
    rule.form === '#' &&
    (rule.label ? !isProcessNoun(rule.label) : /[,;|]/.test(rule.opens ?? ''));
  if (samples.length < 2 || rules.length === 0 || !rules.every(isBare) || tableOf(samples.flat())) return false;
  const values = samples.flatMap((lines) => [...new Set(valuesOf(rules, lines))]);
  const times = samples.map((lines) => lines.flatMap((line) => instantIn(line, knownTime)?.value ?? []));
  const lastStart = Math.max(...times.map((own) => Math.min(...own)));
  return new Set(values).size < values.length && times.every((own) => Math.max(...own) > lastStart);
}

/** Whether the rule matches a word that the user has rejected as a process name. Such a rule is not used. */
function findsRefused(rule: Rule, refused: readonly Rule[], lines: readonly Line[]): boolean {
  const find = finderOf([rule], 'process');
  const findRefused = finderOf(refused, 'process');
  return lines.some((line) => {
    const wrong = findRefused(line);
    const found = wrong && find(line);
    return wrong !== undefined && found !== undefined && overlap(wrong, found);
  });
}

/**
 * Adds the rule for process names inside sentences, if those names fit the processes that the other rules find, or if
 * most remaining lines are such sentences.
 */
function guessSentences(lines: readonly Line[], rules: readonly Rule[]): Rule[] {
  if (rules.some(({ by }) => by === 'prefix' || by === 'known') || soleMember(lines) !== undefined) return [];
  if (rules.length === 0 && lines.some(hashicorpMember)) return [IN_SENTENCE];
  const find = finderOf(rules, 'process');
  const rest = lines.filter((line) => find(line) === undefined);
  const values = valuesOf([IN_SENTENCE], rest);
  const known = new Set(valuesOf(rules, lines).map(numberOf));
  const added = new Set(values.map(numberOf).filter((value) => !known.has(value)));
  const isAlone = known.size === 1 && rules.every(({ by }) => by === 'key');
  if (values.length === 0 || isAlone) return [];
  if (known.size > 1) return added.size <= known.size ? [IN_SENTENCE] : [];
  if (values.length < MOST * rest.length || added.size < 2 || !takeTurns(values)) return [];
  // Also add rules for the few lines that begin with the name of one of these processes.
  const places = guessPlaces(rest).filter((rule) => valuesOf([rule], rest).every((one) => added.has(numberOf(one))));
  return [...places, IN_SENTENCE];
}

function numberOf(value: string): string {
  return value.replace(/^\D+/, '');
}

/** The rule that matches process names of the same form and position as this token. */
export function placeRule({ form, label, opens, closes, column, rank, leads }: Token): Rule {
  const rule = { meaning: 'process', by: 'place' } as const;
  if (form === WORD) return isProcessNoun(label) ? { ...rule, label, column } : { ...rule, opens, closes, column };
  const place = { ...rule, form, rank, ...(leads ? { leads } : {}) };
  if (hasStem(form)) return place;
  return label === '' ? { ...place, label, opens } : { ...place, label };
}

/** The process name of each line that the rules match. */
function valuesOf(rules: readonly Rule[], lines: readonly Line[]): string[] {
  const find = finderOf(rules, 'process');
  return lines.flatMap((line) => {
    const found = find(line);
    return found === undefined ? [] : [textOf(line, found)];
  });
}

/** The cluster member that the log messages of a known library name, if they name exactly one. */
export function soleMember(lines: readonly Line[]): string | undefined {
  const members = new Set(
    lines.map(statementOf).flatMap((said) => (said?.kind === 'library' ? (said.member ?? []) : [])),
  );
  return members.size === 1 ? [...members][0] : undefined;
}

/**
 * Whether one process wrote all these lines. A few other names are allowed, because some lines begin with a peer's
 * name.
 */
function hasOneWriter(lines: readonly Line[], rules: readonly Rule[]): boolean {
  const values = valuesOf(rules, lines);
  const commonest = tally(values)[0]?.[1] ?? 0;
  // A server may get a new name, such as a process id, when it restarts. In that case no name appears in two separate
  // stretches.
  if (rules.includes(KNOWN_WRITER) && tally(turnsOf(values))[0]?.[1] === 1) return true;
  return (
    values.length < MOST * lines.length || commonest >= NEARLY_ALL * values.length || soleMember(lines) !== undefined
  );
}

function guessProcess(lines: readonly Line[]): Rule[] {
  const fits = (rules: Rule[], share: number) => valuesOf(rules, lines).length >= Math.max(1, share * lines.length);
  const countOf = (rules: Rule[]) => new Set(valuesOf(rules, lines)).size;
  const present = new Set(lines.flatMap(fieldsOf).map(({ key }) => key));
  const byKeys = (keys: ReadonlySet<string>) =>
    [...keys].filter((key) => present.has(key)).map((key): Rule => ({ meaning: 'process', by: 'key', key }));
  const prefix: Rule[] = [{ meaning: 'process', by: 'prefix' }];
  if (fits(prefix, MOST) && countOf(prefix) > 1) return prefix;
  const own = byKeys(OWN_KEYS);
  const places = [...own, ...guessPlaces(lines)];
  // Prefer the rule for known systems, because their lines may begin with a peer, as Kafka's "Node 2 disconnected"
  // does.
  const known = [KNOWN_WRITER];
  if (fits(known, SOME) && countOf(known) <= MAX_GUESSED_PROCESSES)
    return fits(prefix, MOST) && countOf(known) === 1 ? prefix : known;

  const isOneServer = countOf(own) === 1 && (fits(own, MOST) || !fits(places, NEARLY_ALL));
  if (isOneServer) return fits(prefix, MOST) ? prefix : own;
  const guesses = [
    ...(fits(own, NEARLY_ALL) ? [own] : []),
    ...(fits(places, NEARLY_ALL) ? [places] : []),
    ...byKeys(PROCESS_KEYS)
      .map((rule) => [rule])
      .filter((rules) => fits(rules, NEARLY_ALL)),
    ...(fits(places, MANY) && soleMember(lines) === undefined ? [places] : []),
    ...(fits(prefix, MOST) ? [prefix] : []),
  ].filter((rules) => countOf(rules) <= MAX_GUESSED_PROCESSES);
  const several = guesses.find((rules) => countOf(rules) > 1);
  if (several !== undefined) return several;
  const named = guessNames(lines);
  return fits(named, MOST) && countOf(named) <= MAX_GUESSED_PROCESSES ? named : (guesses[0] ?? own);
}

function guessNames(lines: readonly Line[]): Rule[] {
  const writers = namedWriters(lines);
  const names = new Set(writers.map(({ text }) => text));
  const rules = new Map(writers.map(placeRule).map((rule) => [keyOf(rule), rule]));
  // "Node A" gives a rule that would also take "Node started" for a name.
  return [...rules.values()]
    .slice(0, MAX_GUESSED_FORMS)
    .filter((rule) => valuesOf([rule], lines).every((value) => names.has(value)));
}

interface Form {
  readonly rule: Rule;
  isNamed: boolean;
  /** A log message of a known library names its writer in this form. */
  isLibrary?: boolean;
  readonly values: string[];
}

/** The rules for the most common form of process name, and for other forms that name the same processes. */
function guessPlaces(lines: readonly Line[]): Rule[] {
  const forms = new Map<string, Form>();
  const table = tableOf(lines);
  for (const line of lines) {
    const headed = table && writerInRow(line, table);
    const token = headed ?? likelyWriter(line);
    // In a table, an unlabelled number outside the process column is data.
    if (token === undefined || (table && !headed && token.form === '#' && !isNamed(token))) continue;
    const rule = placeRule(token);
    const form = forms.get(keyOf(rule)) ?? { rule, isNamed: headed !== undefined || isNamed(token), values: [] };
    forms.set(keyOf(rule), form);
    form.isLibrary ||= isLibraryMember(line, token);
    form.isNamed ||= form.isLibrary;
    form.values.push(token.text);
  }
  // If a known library names the writer, then "peer 2" refers to another process.
  const hasLibrary = forms.values().some(({ isLibrary }) => isLibrary);
  const [first, ...others] = [...forms.values()]
    .filter(({ rule, isLibrary }) => !hasLibrary || isLibrary || rule.by !== 'place' || rule.label !== 'peer')
    .filter(({ isNamed, values }) => isNamed || (values.length >= MANY * lines.length && takeTurns(values)))
    .sort((one, other) => other.values.length - one.values.length);
  if (first === undefined) return [];
  const known = new Set(first.values.map(numberOf));
  const alike = others.filter(
    ({ values }) => values.filter((value) => known.has(numberOf(value))).length >= MOST * values.length,
  );
  return [first, ...alike].slice(0, MAX_GUESSED_FORMS).map(({ rule }) => rule);
}

export function likelyWriter(line: Line): Token | undefined {
  const tokens = tokensOf(line, LAST_RANK).filter(
    (token) =>
      token.leads && !token.isMentioned && token.form !== WORD && (isNamed(token) || !QUANTITY.test(nounOf(token))),
  );
  // A thread may be named after its process: `[election-node-3] [node-3]`.
  const isThread = (token: Token) => tokens.some(({ form, text }) => hasStem(form) && token.text.endsWith(`-${text}`));
  const writer =
    tokens.find((token) => isNamed(token) && !isThread(token)) ??
    tokens.find(({ text, form }) => !form.startsWith('#') || /^\d\d?$/.test(text));
  // These are not the writer: "peer 10.0.0.2" is another server, and the address that starts an access log line is a
  // client.
  const isPeer =
    writer?.form.startsWith('<') === true && (/^(?:peer|member)$/.test(writer.label) || /^[\d.]+$/.test(writer.text));
  return isPeer ? undefined : writer;
}

function isLibraryMember(line: Line, token: Token): boolean {
  const said = statementOf(line);
  return said?.kind === 'library' && said.member === token.text;
}

function isNamed(token: Token): boolean {
  return isProcessNoun(nounOf(token));
}

/** Whether the values recur after other values, as process names do. A counter's values never recur. */
function takeTurns(values: readonly string[]): boolean {
  const turns = tally(turnsOf(values));
  return turns.length <= MAX_GUESSED_PROCESSES && turns.filter(([, count]) => count > 1).length >= MOST * turns.length;
}

function turnsOf(values: readonly string[]): string[] {
  return values.filter((value, index) => value !== values[index - 1]);
}

/** If most lines begin with an increasing number, treats that number as the time. */
function guessTicks(samples: readonly (readonly Line[])[]): Rule[] {
  const lines = samples.flat();
  const firsts = lines
    .filter((line) => knownTime(line) === undefined)
    .flatMap((line) => tokensOf(line, 0).slice(0, 1))
    .filter(({ text }) => /^[\d.]{3,}(?:[mµun]?s)?$/.test(text));
  const ticks = firsts.map(({ text }) => Number.parseFloat(text));
  const falls = ticks.filter((tick, index) => tick < (ticks[index - 1] ?? 0)).length;
  const grows = falls < samples.length + ticks.length / 20 && new Set(ticks).size > 1;
  const form = firsts[0]?.form ?? '';
  return grows && ticks.length >= MOST * lines.length ? [{ meaning: 'time', by: 'place', form, column: 0 }] : [];
}
