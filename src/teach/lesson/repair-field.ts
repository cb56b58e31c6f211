/** A field of a lesson as people type it: `Until : 3,2 s`, `**Question:** …`. */

import { repairQuery } from '../../core/scenario/query/query-words.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../core/scenario/query/read-query.ts';
import { plain, repairDurations, withoutPunctuation } from '../../core/scenario/repair/repair-value.ts';
import { readDuration } from '../../core/scenario/units.ts';
import { asHashLink } from '../page-links.ts';
import { KEYS, type Key, LOOSE_FIELD } from './read-lines.ts';

export interface LooseField {
  readonly key: Key;
  readonly value: string;
}

export function looseField(line: string): LooseField | undefined {
  const [, name = '', value = ''] = LOOSE_FIELD.exec(line) ?? [];
  const key = KEYS.find((one) => one === name.toLowerCase().replace(/[\s_-]/, ' '));
  return key && { key, value: value.trim() };
}

/** The value in the file's own spelling. Sentences stay as they are. */
export function repairFieldValue({ key, value }: LooseField): string {
  const word = withoutPunctuation(plain(value));
  switch (key) {
    case 'at':
    case 'ask at':
    case 'until':
      return repairDurations(word.replace(/^@/, ''));
    case 'speed':
      return word
        .replace(',', '.')
        .replace(/ ?[x×]$/i, '')
        .replace(/ ?\/ ?/, '/');
    case 'run':
    case 'solution':
    case 'no solution':
      return asHashLink(word)
        .replace(/^[^#]*#/, '')
        .replace(/^\/| (?=\/)|(?<=\/) /g, '')
        .toLowerCase();
    case 'level':
    case 'press':
    case 'view':
    case 'may change':
      return word.toLowerCase().replace(/,? and /g, ', ');
    case 'show':
    case 'highlight':
      return word.replace(/,? and /g, ', ');
    case 'select':
      return repairQuery(value, readEvent);
    case 'answer':
      return readEvent(value).ok
        ? value
        : repairQuery(value, (text) => (readEvent(text).ok ? readEvent(text) : readValue(text)));
    case 'solved when':
      return repairQuery(value, readCondition);
    default:
      return value;
  }
}

/** Whether a field that says where to look has a value that no sentence would have. */
export function hasLookValue(field: LooseField): boolean {
  const value = repairFieldValue(field);
  switch (field.key) {
    case 'run':
      return /^(?:[a-z0-9-]+\/[a-z0-9-]+)?$/.test(value);
    case 'at':
    case 'ask at':
    case 'until':
      return readDuration(value).ok;
    case 'speed':
      return /^[\d./]+$/.test(value);
    case 'view':
      return /^[a-z-]+(?:, ?[a-z-]+)*$/.test(value);
    case 'highlight':
      return /^\w+(?:, ?\w+| [A-Za-z]\d+)*$/.test(value);
    case 'show':
      return /^[A-Za-z]\d+(?:,? ?[A-Za-z]\d+)*$/.test(value);
    case 'id':
      return /^\d+$/.test(value);
    case 'select':
      return readEvent(value).ok;
    default:
      return false;
  }
}
