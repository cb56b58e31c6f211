import type { Result } from '../../base/result.ts';
import type { Scenario } from '../../model/scenario.ts';
import { displayName } from '../../sim/display-name.ts';
import type { Catalog, ProtocolDefinition } from '../../sim/protocol.ts';
import { HEADER_FIELDS } from '../fault-syntax.ts';
import { FAULT_KINDS, OPERATIONS } from '../json/json-schema.ts';
import { MAX_FAULTS, MAX_REQUESTS } from '../limits.ts';
import { CODE_SEPARATOR, splitCode } from '../text/code.ts';
import { type Line, type Source, significantLines } from '../text/lines.ts';
import { STATEMENTS } from '../text/read-line.ts';
import { firstWord, isTimed, repairHeader, repairLine, withTitlesAsIds } from './repair-line.ts';
import { repairMark } from './repair-mark.ts';
import { ORDINAL, repairCondition, type Vocabulary } from './repair-staged.ts';
import { plain } from './repair-value.ts';
import type { ShownNames } from './shown-names.ts';
import { isRule, unescapeHtml } from './unwrap.ts';

/** Reads a few lines by the grammar alone. */
type Parse = (source: Source, catalog: Catalog) => Result<Scenario>;

/** A text in quotes of any kind at the start of a value, or a comment. */
export const QUOTED_OR_COMMENT =
  /(?<![^\s=＝,:[{])(?:("(?:[^"\\]|\\.)*")|[“”„«»「"]([^“”„«»「」"]*)[“”«»」"]|[‘’‚']([^‘’‚']*)[‘’'])|(?:(?<!\S)(?:[#＃]|\/\/|\/\*|<!--)|(?:#|\/\/)(?=\s)).*/gs;
/** What stands before a kind of message, which may be called `Set`. */
const BEFORE_KIND = `(?:drop|delay|duplicate) (?:the )?(?:all|every|${ORDINAL})|when (?:send|receive|step)`;
/** In `crash S1 when "…"`, the condition begins no statement. */
const NEXT_CONDITION = `(?<=; ?)when |when "\\d+"[,:]? (?:${FAULT_KINDS.join('|')}|every|c\\d+)\\b`;
/** Where another statement begins, in lines that were joined by semicolons or into a paragraph. Some statements are also plain words. */
const NEXT_STATEMENT = new RegExp(
  `(?: ?; ?|(?<!\\b(?:${[...OPERATIONS, ...FAULT_KINDS.filter((kind) => kind !== 'hold'), 'set', 'initial', 'mark', 'vary', 'to', BEFORE_KIND].join('|')})|[=.-]) )(?=@ ?\\d|(?:${STATEMENTS.filter((one) => !['name', 'labels', 'rule', 'goal', 'origin', 'mark', 'plot', 'vary'].includes(one)).join('|')}) |${NEXT_CONDITION}|(?:goal|origin) "|labels types\\b|mark \\w+ at ?=|plot (?:measure|seeds) ?=|(?<=; ?)vary |(?:name|rule(?: \\w+)?) [\\w-]+ ")`,
  'i',
);
/** A mark that was wrapped inside its quotes. */
const OPEN_MARK = /^mark .{0,500}=["“„][^"“”]{1,1000}$/i;
/** Its sentence may have a word such as `network`, which then begins no statement. */
const MARK_WITH_BARE_TEXT = /^mark (?!.*\b(?:mark|break) )[^@;]{0,500} text=[^"=@;]*$/i;
const BULLET = /^(?:[-*+•◦▪·–—]|\d{1,4}[.)])\s+/;
/** The longest notes take fewer lines than this in a mail. */
const MAX_WRAPPED_LINES = 80;
/** No valid scenario has so many lines, so such a text is refused at once. */
const MAX_LINES = 2 * (MAX_REQUESTS + MAX_FAULTS);

/** `written`: the lines of the text after `unwrap`. Each line keeps its number. */
export function repairText(written: readonly string[], catalog: Catalog, parse: Parse): Source {
  const { settings, code, line: codeLine } = splitCode(withCodeSeparator(written).join('\n'));
  const lines = joinWrapped(withoutSemicolons(withoutDecoration(significantLines(settings))));
  const place = lines.findIndex(({ text }) => !isStatement(text));
  const [first, ...others] = place <= 0 ? lines : [...lines.slice(place, place + 1), ...lines.toSpliced(place, 1)];
  if (first === undefined || lines.length > MAX_LINES) return { lines, code, codeLine };

  const loose = others.filter(({ text }) => isHeaderSetting(text));
  const headerText = [first.text, ...loose.map(({ text }) => text)].join(' ');
  const [headerLine = first.text, ...joined] = statementsOf(headerText, (line, index) =>
    index > 0 ? line : repairHeader(line, (id) => catalog(id, code)),
  );
  const protocol = catalog(firstWord(headerLine)[0], code);
  if (protocol === undefined) return { lines, code, codeLine };
  const header = { number: first.number, text: headerLine };
  const read = (...more: readonly Line[]) =>
    parse({ lines: [header, ...more], code: undefined, codeLine }, () => protocol);
  const alone = read();
  const cast = alone.ok ? [...alone.value.processes, ...alone.value.clients] : [];
  const named = read(
    ...others
      .filter(({ text }) => keywordOf(text) === 'name')
      .flatMap((line) =>
        statementsOf(line.text, (text) => repairLine(text, { protocol, cast, names: [] })).map((text) => ({
          ...line,
          text,
        })),
      ),
  );
  const names = named.ok ? shownNamesOf(named.value, protocol) : [];
  const vocabulary: Vocabulary = { protocol, cast, names };

  const repaired: Line[] = [header];
  const body = [...joined.map((text) => ({ ...header, text })), ...others.filter(({ text }) => !isHeaderSetting(text))];
  for (const line of body) {
    const statements = repairStatements(withTitlesAsIds(line.text, protocol), vocabulary);
    // A line that is valid keeps its meaning, whatever else is wrong with the text.
    if (statements.join('\n') === line.text || read(line).ok) repaired.push(line);
    else for (const text of statements) repaired.push({ number: line.number, text });
  }
  return { lines: repaired, code, codeLine };
}

export function shownNamesOf(scenario: Scenario, protocol: ProtocolDefinition): ShownNames {
  return [...scenario.processes, ...scenario.clients].map((id) => [displayName(protocol, scenario, id), id]);
}

export function repairStatements(line: string, vocabulary: Vocabulary): readonly string[] {
  return statementsOf(line, (text) => repairLine(text, vocabulary)).map((text) =>
    repairMark(repairCondition(text, vocabulary)),
  );
}

/** Another kind of rule stands for `---` where code follows it. */
function withCodeSeparator(lines: readonly string[]): readonly string[] {
  if (lines.some((line) => line.trim() === CODE_SEPARATOR)) return lines;
  const code = lines.findIndex((line) => /\bexport\s+default\b/.test(line));
  const rule = lines.findIndex(isRule);
  return rule >= 0 && rule < code ? lines.with(rule, CODE_SEPARATOR) : lines;
}

/** Without rules, bullets, backticks, HTML escapes, and comments that take whole lines. */
function withoutDecoration(lines: readonly Line[]): readonly Line[] {
  let commentEnd: string | undefined;
  return lines.flatMap(({ number, text: written }) => {
    const text = written.replace(/^[\s\p{Cf}]+/u, '').replace(BULLET, '');
    commentEnd ??= text.startsWith('/*') ? '*/' : text.startsWith('<!--') ? '-->' : undefined;
    if (commentEnd !== undefined) {
      const end = text.indexOf(commentEnd);
      const rest = end < 0 ? '' : text.slice(end + commentEnd.length).trim();
      if (end >= 0) commentEnd = undefined;
      return rest === '' ? [] : [{ number, text: rest }];
    }
    if (text === '' || isRule(written) || /^(?:[#＃]|\/\/|(?:--|;+|%+)(?:\s|$))/.test(text)) return [];
    return [{ number, text: text.startsWith('`') ? text.replace(/^`{1,3}|`{1,3}$/g, '') : text }];
  });
}

/** Where the first line ends in `;`, so may all: then it is no part of a value. */
function withoutSemicolons(lines: readonly Line[]): readonly Line[] {
  if (lines[0]?.text.endsWith(';') !== true) return lines;
  return lines.map(({ number, text }) => ({ number, text: text.replace(/;$/, '') }));
}

/** Joins a title, notes, a mark or a `when` line that were wrapped, and settings that go on in the next line. */
function joinWrapped(lines: readonly Line[]): readonly Line[] {
  const joined: Line[] = [];
  let skipUntil = 0;
  for (const [index, line] of lines.entries()) {
    if (index < skipUntil) continue;
    const last = joined.at(-1);
    const goesOn = /^[\w-]+ ?=/.test(line.text) && !isHeaderSetting(line.text) && !isStatement(line.text);
    const isInMark = last !== undefined && OPEN_MARK.test(last.text) && !/^(?:@|mark \w+ at=)/.test(line.text);
    if (
      last !== undefined &&
      (isInMark || (goesOn && /^(?:network|model|set|initial|mark) [^#]{0,1000}$/i.test(last.text)))
    ) {
      joined[joined.length - 1] = { number: last.number, text: `${last.text} ${line.text}` };
      continue;
    }
    const [following] = lines.slice(index + 1, index + 2);
    if (following && /^when ["“„][^"“”]*(?:["“”][,:]?)?$/i.test(line.text) && !isStatement(following.text)) {
      joined.push({ number: line.number, text: `${line.text} ${following.text}` });
      skipUntil = index + 2;
      continue;
    }
    const isOpen = /^(?:title|notes|goal|rule (?:\w+ )?[\w-]+):? ["“„][^"“”]*$/i.test(line.text);
    const next = isOpen ? lines.slice(index + 1, index + MAX_WRAPPED_LINES) : [];
    const end = next.findIndex(({ text }) => /["“”]|^@/.test(text));
    const wrapped = /^(?!@)[^"“”]*["“”]$/.test(next[end]?.text ?? '') ? next.slice(0, end + 1) : [];
    joined.push({ number: line.number, text: [line, ...wrapped].map(({ text }) => text).join(' ') });
    skipUntil = index + 1 + wrapped.length;
  }
  return joined;
}

function keywordOf(line: string): string {
  return /^[a-z]*/.exec(plain(line.slice(0, 20)).toLowerCase())?.[0] ?? '';
}

function isStatement(line: string): boolean {
  return isTimed(line) || /^when:? ["“„]/i.test(line) || STATEMENTS.some((statement) => statement === keywordOf(line));
}

/** `seed=42` on a line of its own. */
function isHeaderSetting(line: string): boolean {
  return Object.hasOwn(HEADER_FIELDS, keywordOf(line));
}

/** The statements of a line, each after `repair`. That sees `"0"`, `"1"`, … for the texts in quotes, and no comment. */
function statementsOf(written: string, repair: (statement: string, index: number) => string): readonly string[] {
  const line = unescapeHtml(written);
  const caption = repairCaption(line);
  if (caption !== undefined) return [caption];
  const texts: string[] = [];
  const masked = line.replace(QUOTED_OR_COMMENT, (_, straight?: string, double?: string, single?: string) => {
    const inner = double ?? single;
    const text = straight ?? (inner === undefined ? undefined : JSON.stringify(inner));
    return text === undefined ? '' : `"${texts.push(text) - 1}"`;
  });
  if (masked.replace(/"\d+"/g, '').includes('"') || masked.split('"').length > 2 * texts.length + 1) return [line];
  const whole = squeezed(masked).replace(/ ?;$/, '');
  return (MARK_WITH_BARE_TEXT.test(whole) ? [whole] : whole.split(NEXT_STATEMENT)).map((statement, index) =>
    squeezed(repair(statement, index)).replace(/'"(\d+)"'|(\\?)"(\d+)\2"/g, (whole, single, isNested, at) => {
      const text = texts[Number(single ?? at)];
      if (single && text) return `'${text.slice(1, -1)}'`;
      // The repair may have put quotes around a whole goal or rule.
      return text === undefined ? whole : isNested ? JSON.stringify(text).slice(1, -1) : text;
    }),
  );
}

function squeezed(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

/** A title or notes without quotes, with other quotes, or with quotes inside. undefined: the line is something else. */
function repairCaption(line: string): string | undefined {
  const [, word = '', rest = ''] = /^(title|notes)\b[\s:：=]*(.+)$/is.exec(line) ?? [];
  const key = word.toLowerCase();
  if (word === '') return undefined;
  // Without quotes, a statement on the same line would vanish in the text.
  if (!/^["“”„«»「‘’‚']/.test(rest)) return /@ ?\d|\w=/.test(rest) ? undefined : `${key} ${JSON.stringify(rest)}`;
  const [, double, inner = double] =
    /^(?:["“”„«»「](.*)["“”«»」]|[‘’‚'](.*)[‘’'])[\s\p{Cf}.,;]{0,3}$/su.exec(rest) ?? [];
  // A comment or another statement may follow the first text in quotes.
  if (inner === undefined || (/["“”’']/.test(inner) && /[#;=@]|\/\/|(?:notes|title) ./.test(inner))) return undefined;
  return `${key} ${/^"(?:[^"\\]|\\["\\/bfnrtu])*"$/.test(`"${inner}"`) ? `"${inner}"` : JSON.stringify(inner)}`;
}
