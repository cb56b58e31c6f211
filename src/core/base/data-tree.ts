/** Structured data for display, as a tree or as one line of text. */

export type DataTree =
  | { readonly kind: 'value'; readonly text: string }
  | { readonly kind: 'object'; readonly entries: readonly (readonly [key: string, value: DataTree])[] }
  | { readonly kind: 'list' | 'Set'; readonly items: readonly DataTree[] }
  | { readonly kind: 'Map'; readonly pairs: readonly (readonly [key: DataTree, value: DataTree])[] };

const MAX_LINE_LENGTH = 200;

/** The node's children, each labelled with its field name, list index, Map key or Set item. */
export function partsOf(tree: DataTree): readonly (readonly [name: string, value: DataTree])[] {
  switch (tree.kind) {
    case 'value':
      return [];
    case 'object':
      return tree.entries;
    case 'list':
      return tree.items.map((item, index) => [String(index), item]);
    case 'Set':
      return tree.items.map((item) => [textOf(item), item]);
    case 'Map':
      return tree.pairs.map(([key, value]) => [textOf(key), value]);
  }
}

/** The tree as one truncated line, e.g. `{x: 1}`. */
export function lineOf(tree: DataTree): string {
  const line = textOf(tree);
  return line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH - 1)}…` : line;
}

function textOf(tree: DataTree): string {
  switch (tree.kind) {
    case 'value':
      return /^"[^"\\]*"$/.test(tree.text) ? tree.text.slice(1, -1) : tree.text;
    case 'object':
      return `{${tree.entries.map(([key, value]) => `${key}: ${textOf(value)}`).join(', ')}}`;
    case 'list':
      return `[${tree.items.map(textOf).join(', ')}]`;
    case 'Set':
      return `{${tree.items.map(textOf).join(', ')}}`;
    case 'Map':
      return `{${tree.pairs.map(([key, value]) => `${textOf(key)}: ${textOf(value)}`).join(', ')}}`;
  }
}

export function isSameData(a: DataTree, b: DataTree): boolean {
  if (a === b) return true;
  if (a.kind === 'value' || b.kind === 'value') return a.kind === b.kind && textOf(a) === textOf(b);
  const [parts, others] = [partsOf(a), partsOf(b)];
  return (
    a.kind === b.kind &&
    parts.length === others.length &&
    parts.every(([name, value], index) => {
      const other = others[index];
      return other !== undefined && other[0] === name && isSameData(value, other[1]);
    })
  );
}
