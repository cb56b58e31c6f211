/** Turns an encoded state (`shared/tags.ts`) into a tree for display. */
import type { DataTree } from '../../core/base/data-tree.ts';
import type { Json } from '../../core/model/scenario.ts';
import { TAG } from '../shared/tags.ts';

/** Deeper levels are shown as an ellipsis. */
const MAX_DEPTH = 32;

/** The fields, in the order in which the state declares them. */
export function readFields(text: string): readonly (readonly [field: string, value: DataTree])[] {
  const tree = treeOf(JSON.parse(text), 0);
  return tree.kind === 'object' ? tree.entries : [];
}

function treeOf(value: unknown, depth: number): DataTree {
  if (depth > MAX_DEPTH) return { kind: 'value', text: '…' };
  const inner = (item: unknown) => treeOf(item, depth + 1);
  if (!Array.isArray(value)) {
    if (typeof value !== 'object' || value === null) return { kind: 'value', text: JSON.stringify(value) };
    return { kind: 'object', entries: Object.entries(value).map(([key, item]) => [key, inner(item)]) };
  }
  const [tag, ...items] = value as readonly unknown[];
  switch (tag) {
    case TAG.array:
      return { kind: 'list', items: items.map(inner) };
    case TAG.set:
      return { kind: 'Set', items: items.map(inner) };
    case TAG.map:
      return {
        kind: 'Map',
        pairs: items.flatMap((key, index) => (index % 2 === 0 ? [[inner(key), inner(items[index + 1])] as const] : [])),
      };
    case TAG.number:
      return { kind: 'value', text: String(items[0]) };
    case TAG.undefined:
      return { kind: 'value', text: 'undefined' };
    case TAG.reference:
      return { kind: 'value', text: '(the same as above)' };
    default:
      return inner(items[0]);
  }
}

/** The fields as plain data, for goals: a Set is a sorted list, and a Map an object. */
export function plainFields(text: string): Readonly<Record<string, Json>> {
  return Object.fromEntries(readFields(text).map(([field, tree]) => [field, plainOf(tree)]));
}

function plainOf(tree: DataTree): Json {
  switch (tree.kind) {
    case 'list':
      return tree.items.map(plainOf);
    case 'Set':
      return tree.items.map(plainOf).sort();
    case 'object':
      return Object.fromEntries(tree.entries.map(([key, item]) => [key, plainOf(item)]));
    case 'Map':
      return Object.fromEntries(tree.pairs.map(([key, item]) => [plainOf(key), plainOf(item)]));
    case 'value':
      return /^(?:"|-?\d|true|false)/.test(tree.text) ? JSON.parse(tree.text) : null;
  }
}
