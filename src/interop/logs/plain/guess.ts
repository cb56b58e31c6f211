/** Guesses rules from a sample of each file. No lanes are better than wrong lanes. */
import { finderOf } from './find.ts';
import { knownTime } from './known-words.ts';
import { type Line, textOf } from './line.ts';
import { FILE_IS_PROCESS, keyOf } from './log-hints.ts';
import { MEANINGS, type Rule } from './plain-log.ts';
import { statementOf } from './role-phrases.ts';
import { tally } from './sample.ts';
import { fieldsOf, hasStem, nounOf, type Token, tokensOf, WORD } from './tokens.ts';
import { isProcessNoun, OWN_KEYS, PROCESS_KEYS, QUANTITY } from './vocabulary.ts';

const KNOWN = MEANINGS.filter((meaning) => meaning !== 'process').map((meaning): Rule => ({ meaning, by: 'known' }));
/** Shares of the sample's lines. */
const NEARLY_ALL = 0.8;
const MOST = 0.5;
const MANY = 0.3;
/** More values than this are rather requests or keys. */
const MAX_GUESSED_PROCESSES = 40;
const MAX_GUESSED_FORMS = 16;
/** The writer is among a line's first numbers. */
const LAST_RANK = 4;

export function guessRules(samples: readonly (readonly Line[])[]): Rule[] {
  const lines = samples.flat();
  const process = guessProcess(lines);
  const hasOneEach = samples.every((sample) => hasOneWriter(sample, process));
  return [...(samples.length > 1 && hasOneEach ? [FILE_IS_PROCESS] : []), ...process, ...guessTicks(samples), ...KNOWN];
}

/** The rule for the lines that name their process as this word does. */
export function placeRule({ form, label, opens, closes, column, rank, leads }: Token): Rule {
  const rule = { meaning: 'process', by: 'place' } as const;
  if (form === WORD) return isProcessNoun(label) ? { ...rule, label, column } : { ...rule, opens, closes, column };
  const place = { ...rule, form, rank, ...(leads ? { leads } : {}) };
  if (hasStem(form)) return place;
  return label === '' ? { ...place, label, opens } : { ...place, label };
}

/** The processes of the lines that have one. */
function valuesOf(rules: readonly Rule[], lines: readonly Line[]): string[] {
  const find = finderOf(rules, 'process');
  return lines.flatMap((line) => {
    const found = find(line);
    return found === undefined ? [] : [textOf(line, found)];
  });
}

/** The member, if a library's phrases name just one. */
export function soleMember(lines: readonly Line[]): string | undefined {
  const members = new Set(
    lines.map(statementOf).flatMap((said) => (said?.kind === 'library' ? (said.member ?? []) : [])),
  );
  return members.size === 1 ? [...members][0] : undefined;
}

/** A server's own log also begins a few lines with the names of its peers. */
function hasOneWriter(lines: readonly Line[], rules: readonly Rule[]): boolean {
  const values = valuesOf(rules, lines);
  const commonest = tally(values)[0]?.[1] ?? 0;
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
  return guesses.find((rules) => countOf(rules) > 1) ?? guesses[0] ?? own;
}

interface Form {
  readonly rule: Rule;
  isNamed: boolean;
  readonly values: string[];
}

/** The commonest form of line, and the other forms that name the same processes. */
function guessPlaces(lines: readonly Line[]): Rule[] {
  const forms = new Map<string, Form>();
  for (const line of lines) {
    const token = likelyWriter(line);
    if (token === undefined) continue;
    const rule = placeRule(token);
    const form = forms.get(keyOf(rule)) ?? { rule, isNamed: isNamed(token), values: [] };
    forms.set(keyOf(rule), form);
    form.isNamed ||= isLibraryMember(line, token);
    form.values.push(token.text);
  }
  const [first, ...others] = [...forms.values()]
    .filter(({ isNamed, values }) => isNamed || (values.length >= MANY * lines.length && takeTurns(values)))
    .sort((one, other) => other.values.length - one.values.length);
  if (first === undefined) return [];
  const numberOf = (value: string) => value.replace(/^\D+/, '');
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
  const writer = tokens.find(isNamed) ?? tokens.find(({ text, form }) => !form.startsWith('#') || /^\d\d?$/.test(text));
  // Servers write "peer 10.0.0.2" of others, and an access log begins with its client.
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

/** Processes write again after others have. A counter does not come back. */
function takeTurns(values: readonly string[]): boolean {
  const turns = tally(values.filter((value, index) => value !== values[index - 1]));
  return turns.length <= MAX_GUESSED_PROCESSES && turns.filter(([, count]) => count > 1).length >= MOST * turns.length;
}

/** A number that begins most lines and grows is their time. */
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
