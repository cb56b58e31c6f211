/** Reads the values of a `vary` line by the kind of their setting. */

import * as strings from '#strings/plot.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import type { Json, PlotSpec, Range } from '../../core/model/scenario.ts';
import { numberWarning } from '../../core/scenario/hints/warnings.ts';
import { matchName, repairValue, withoutPunctuation } from '../../core/scenario/repair/repair-value.ts';
import { printField, readField } from '../../core/scenario/text/fields.ts';
import { printDurations, readDurations } from '../../core/scenario/units.ts';
import { type Setting, type Subject, settingNamed, settingsOf } from './settings.ts';

/** Splits `3,5,7` and `fifo,causal`, where the setting cannot take them as one value. */
export function withListsSplit(run: Subject, vary: NonNullable<PlotSpec['vary']>): NonNullable<PlotSpec['vary']> {
  const settings = settingsOf(run);
  const split = (setting: Setting | undefined, typed: string) => {
    const parts = typed.split(/[,;]/).filter(Boolean);
    if (setting === undefined || parts.length < 2) return [typed];
    const takes = (text: string) => {
      const read = readSetting(setting, text);
      return read.ok && (setting.kind !== 'word' || setting.choices?.includes(String(read.value.value)));
    };
    return !takes(typed) && parts.every(takes) ? parts : [typed];
  };
  return Object.fromEntries(
    Object.entries(vary).map(([name, values]) => [
      name,
      values.flatMap((one) => split(settingNamed(settings, name), one)),
    ]),
  );
}

/** Why a value that can be read may not be the one meant. */
export function doubtAboutValue({ name, kind }: Setting, typed: string, label: string): string | undefined {
  if (kind === 'word') return undefined;
  if (/\d,\d/.test(typed)) return `${quote(typed)} is read as one value, ${label}; put a blank between two`;
  return numberWarning(`${name.split('.').at(-1)}=${repairValue(kind, typed)}`);
}

/** A range for a time of a fault stands for a random time. */
export function readSetting(
  { kind, option, title, group, choices = [] }: Setting,
  typed: string,
): Result<{ value: Json; label: string; range?: Range }, string> {
  const choice = matchName(withoutPunctuation(typed).replace(/^'(.*)'$/, '$1'), choices);
  const word = choices.includes(choice) && /^[\w-]+$/.test(choice) ? choice : typed;
  if (kind === 'word') return ok({ value: word, label: word });
  const text = repairValue(kind, typed, option?.unit);
  if (kind === 'duration' && group === 'faults' && text.includes('..')) {
    const range = readDurations(text);
    if (!range.ok) return range;
    if (range.value[0] > range.value[1]) return fail('the range ends before it begins');
    return ok({ value: null, range: range.value, label: strings.atRandom(labelOf(printDurations(range.value))) });
  }
  if (/^(?:from|to|step|by|in|and|or|vs\.?|between|over)$/i.test(typed))
    return fail('write each value, with only blanks between them');
  const value = readField(kind, text);
  if (!value.ok && !/^(?:durations|numbers)$/.test(kind) && /\d\D* ?(?:\.\.|[-–:]| to ) ?\d/.test(typed))
    return fail('this setting takes no range: write each value, with blanks between them');
  // A title such as "Bandwidth, bytes/s" has its unit already.
  const unit = title.includes(',') ? '' : option?.unit;
  return value.ok
    ? ok({ value: value.value, label: labelOf(printField(kind, value.value), unit) })
    : fail(value.error.replace(quote(text), () => quote(typed)));
}

function labelOf(printed: string, unit = ''): string {
  return `${printed}${unit}`
    .replace('..', '–')
    .replace(/(\d)(?=[a-z%$])/g, '$1 ')
    .replaceAll(' us', ' µs');
}
