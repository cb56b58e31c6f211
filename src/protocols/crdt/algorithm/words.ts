/** Values and changes as the page says them. */

import { abridged, listOf, unreachable } from '../../toolkit.ts';
import type { Change, Data, Update } from './data.ts';
import { counterValue, hasCounts } from './types/counter.ts';
import { type Tag, tagText } from './types/ids.ts';
import { elementsOf } from './types/or-set.ts';
import { textValue } from './types/text.ts';

/** The values of the objects that are in use. */
export function valuesOf({ counter, registers, set, text }: Data): readonly { name: string; value: string }[] {
  const hasCounted = [counter.increment, counter.decrement].some(hasCounts);
  return [
    ...(hasCounted ? [{ name: 'counter', value: String(counterValue(counter)) }] : []),
    ...(registers.length > 0
      ? [{ name: 'registers', value: registers.map(({ key, value }) => `${key}=${value}`).join(', ') }]
      : []),
    ...(set.length > 0 ? [{ name: 'set', value: `{${elementsOf(set).join(', ')}}` }] : []),
    ...(text.length > 0 ? [{ name: 'text', value: `"${textValue(text)}"` }] : []),
  ];
}

export function contentOf(data: Data): string {
  const values = valuesOf(data).map(({ name, value }) =>
    name === 'counter' ? `the count ${value}` : abridged(value, 60),
  );
  return values.length === 0 ? 'an empty set' : listOf(values);
}

/** `+1`, `x=1`, `add milk`, `insert "Hi"`. */
export function changeText(change: Change): string {
  switch (change.op) {
    case 'increment':
      return '+1';
    case 'decrement':
      return '−1';
    case 'write':
      return `${change.key}=${change.value}`;
    case 'add':
    case 'remove':
      return `${change.op} ${change.element}`;
    case 'insert':
      return `insert "${change.text}"`;
    case 'delete':
      return `delete "${change.char}"`;
    default:
      return unreachable(change);
  }
}

/** The change with this tag, or the tag if it is not among `updates`. */
export function changeOf(tag: Tag, updates: readonly Update[]): string {
  const update = updates.find((one) => tagText(one) === tagText(tag));
  return update ? changeText(update) : tagText(tag);
}
