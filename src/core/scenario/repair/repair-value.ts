/** Rewrites a loosely typed value or name into the grammar's spelling. Ambiguous input is returned unchanged. */
import type { FieldKind } from '../text/fields.ts';

/** Every quantifier is bounded, so that no input makes matching slow. */
const NUMBER = String.raw`[+-]?\d{0,10}[.,]?\d{1,9}`;
const UNITS: readonly (readonly [unit: string, spellings: string])[] = [
  ['ms', 'millisecond(?:s)?|millis|msecs?|ms|毫秒'],
  ['us', 'microsecond(?:s)?|micros|[uμ]secs?|[uμ]s|微秒'],
  ['min', 'minutes?|mins?|分钟'],
  ['s', 'seconds?|secs?|seg|s|秒'],
];
const SPELLINGS = UNITS.map(([unit, spellings]) => [unit, new RegExp(`^(?:${spellings})$`, 'i')] as const);
export const AMOUNT = `(${NUMBER}) ?(${UNITS.map(([, spellings]) => spellings).join('|')})?`;

/** Matches a duration or a range in the output of `plain`: `1.5 s`, `2-10ms`, `1s to 2s`. */
export const DURATIONS = String.raw`${AMOUNT}(?: ?(?:\.{2,3}|--?|~|to|until) ?@?${AMOUNT})?`;
const WHOLE_DURATIONS = new RegExp(`^${DURATIONS}$`, 'i');
const PROBABILITY = new RegExp(`^(${NUMBER}) ?(%|per ?cent)?$`, 'i');

/** Replaces characters from word processors and input methods with ASCII, and removes invisible ones. */
export function plain(text: string): string {
  return text
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[→⟶➔]/g, '->')
    .replace(/[←⟵]/g, '<-')
    .replace(/[↔⟷]/g, '<->')
    .replaceAll('。', '.')
    .replaceAll('、', ',')
    .replace(/\\(?=[*_>-])/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** The unique name in `known` that equals `word` apart from case, hyphens and underscores; otherwise `word`. */
export function matchName(word: string, known: readonly string[]): string {
  if (known.includes(word)) return word;
  const wanted = folded(word);
  const [match, ...others] = known.filter((name) => folded(name) === wanted);
  return match === undefined || others.length > 0 ? word : match;
}

/** A minus sign stays: `-1` is not `1`. */
function folded(name: string): string {
  return plain(name)
    .toLowerCase()
    .replace(/(?!^-\d)[-_]/g, '')
    .replace('behavior', 'behaviour');
}

/** Removes a trailing period, comma or semicolon. */
export function withoutPunctuation(text: string): string {
  return text.replace(/ ?[.,;]$/, '');
}

export function repairValue(kind: FieldKind, written: string, unit?: string): string {
  const value = withoutPunctuation(plain(written));
  switch (kind) {
    case 'duration':
    case 'number':
      return repairDurations(inMinutes(value));
    case 'durations':
    case 'numbers':
      // `2,10ms` is ambiguous: it may be a range or a decimal.
      return /^\d+, ?\d+ ?\p{L}*$/u.test(value) ? value : repairDurations(value);
    case 'probability': {
      const [, number, percent] = PROBABILITY.exec(value) ?? [];
      return number === undefined ? value : `${decimal(number)}${percent === undefined ? '' : '%'}`;
    }
    case 'integer':
      return bareNumber(value, unit).replace(/^[+-]?[1-9]\d{0,2}(?:,\d{3}){1,4}$/, (all) => all.replaceAll(',', ''));
    case 'boolean':
      return /^(?:true|yes|on)$/i.test(value) ? 'true' : /^(?:false|no|off)$/i.test(value) ? 'false' : value;
    case 'cast':
      return value.replace(/^[[{(] ?| ?[\]})]$/g, '').replace(/ ?, ?/g, ',');
    case 'stored':
      // The page prints a vector as `[1 0 0]`, which must not become `[100]`.
      if (/^\[[\d ,]{1,1000}\]$/.test(value)) return value.replace(/(\d) (?=\d)/g, '$1,').replaceAll(' ', '');
      return /^[[{]/.test(written) ? written.replaceAll(' ', '') : written.replace(/ ?, ?/g, ',');
    case 'word':
    case 'word?':
      return written;
  }
}

/** The grammar has no hours or days. */
function inMinutes(value: string): string {
  return value.replace(
    /^([+-]?)(\d{1,4}) ?(?:(h|hours?)|days?)$/i,
    (_, sign, count, hours) => `${sign}${count * (hours ? 60 : 1440)}min`,
  );
}

/** Reads `1 1 2`, `[1 1 2]` and `(1, 1, 2)`, where a list is expected. Other words may be one text with blanks. */
export function repairList(written: string): string {
  const inner = withoutPunctuation(plain(written)).replace(/^[[(<⟨] ?| ?[\])>⟩]$/g, '');
  const items = inner.split(/ ?, ?| /);
  return items.length > 1 && items.every((item) => /^[A-Z]?\d+$/.test(item))
    ? items.join(',')
    : repairValue('stored', written);
}

/** A number without its own unit and the blanks between its thousands. Another unit stays, and gets it refused. */
export function bareNumber(written: string, unit = ''): string {
  const [, before, number, after] =
    /^(\$?) ?([+-]?[\d.,]{1,20}(?: \d{3}){0,4}) ?(\D{0,10})$/.exec(plain(written)) ?? [];
  const typed = `${before}${after}`.replace(/^B\b/, 'bytes').toLowerCase();
  return number !== undefined && (typed === '' || typed === unit)
    ? decimal(number.replaceAll(' ', ''))
    : written.replace(/ (?=(?:[%$]|ppm|bytes)$)/, '');
}

export function repairDurations(text: string): string {
  const [, low, lowUnit, high, highUnit] = WHOLE_DURATIONS.exec(text) ?? [];
  if (low === undefined) return text;
  return high === undefined ? amount(low, lowUnit) : `${amount(low, lowUnit)}..${amount(high, highUnit)}`;
}

function amount(number: string, unit = ''): string {
  return `${decimal(number)}${SPELLINGS.find(([, spelling]) => spelling.test(unit))?.[0] ?? ''}`;
}

/** Reads `.5` and `0,5` as 0.5. Leaves `1,500` unchanged, since the comma may separate thousands. */
function decimal(number: string): string {
  if (/^[+-]?[1-9]\d{0,2},\d{3}$/.test(number)) return number;
  return number.replace(',', '.').replace(/^([+-]?)\./, (_, sign) => `${sign}0.`);
}
