/** Tells which part of a goal never occurred, and what to do about it. */

import * as strings from '#strings/explore.ts';
import { printValue } from '../../core/rules/print-rule.ts';
import type { GoalPart } from '../../core/sim/goal/parts.ts';
import { pathText } from '../../core/sim/goal/values.ts';
import { eventText } from '../../core/sim/selection/selection.ts';
import type { Unseen } from './unseen.ts';

/** Of more values, the middle ones are left out. */
const MAX_VALUES = 6;

export function unseenNote(unseen: Unseen): string {
  const { part, reason, values } = unseen;
  const texts = [...new Set(values.map((value) => printValue(value)))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const shown = texts.length > MAX_VALUES ? texts.toSpliced(2, texts.length - MAX_VALUES + 1, '…') : texts;
  const sentences = [
    strings.partNeverOccurred(partText(part)),
    shown.length > 0 && strings.fieldHadOnly(fieldText(part), shown.join(', ')),
    reason === 'unknown' && wrongValueNote(unseen),
    reason === 'far' && strings.partMayNeedMore,
  ];
  return sentences.filter(Boolean).join(' ');
}

export function wrongValueNote({ part }: Unseen): string {
  return strings.checkTheValue(printValue(part.test?.value ?? null));
}

function partText(part: GoalPart): string {
  const { kind, name, places, test } = part;
  const event = kind === 'state' ? [] : [eventText(kind, name), ...places.flat()];
  const comparison = test && `${fieldText(part)} ${test.by} ${printValue(test.value)}`;
  return [...event, test?.isNegated ? `not (${comparison})` : comparison].filter(Boolean).join(' ');
}

function fieldText({ kind, places, test }: GoalPart): string {
  const owner = kind === 'state' ? places.map(([, id]) => id) : [];
  return pathText([...owner, ...(test?.path ?? [])]).replace(/^(.*)\.length$/, 'length($1)');
}
