/** Labels for long host names that begin alike, and would all be cut off before they differ. */
import { group, rollup } from 'd3';

/** So many characters of a name are in view wherever it is shown. */
const VISIBLE = 14;
/** So much of their beginnings tells two families of names apart. */
const HEAD = 6;
/** Families within families are followed this deep. */
const MAX_DEPTH = 4;

/** `warehouse-worker-thread-01` beside `warehouse-worker-thread-02` is `…thread-01`. Different names stay different. */
export function shortNames(names: readonly string[]): readonly string[] {
  let labels = names;
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) labels = withoutSharedBeginnings(labels);
  const withHeads = replacingEqual(labels, (label, index) => `${names[index]?.slice(0, HEAD)}${label}`);
  return replacingEqual(withHeads, (label, index) => names[index] ?? label);
}

function withoutSharedBeginnings(names: readonly string[]): readonly string[] {
  const cuts = rollup(names, cutOf, (name) => name.slice(0, VISIBLE));
  return names.map((name) => {
    const cut = cuts.get(name.slice(0, VISIBLE)) ?? 0;
    return cut > 1 ? `…${name.slice(cut)}` : name;
  });
}

/** Shortly before the first difference, at the start of a word if there is one. */
function cutOf(family: readonly string[]): number {
  const [first = ''] = family;
  if (family.every((name) => name === first)) return 0;
  let shared = VISIBLE;
  while (family.every((name) => name[shared] === first[shared])) shared += 1;
  const earliest = shared - VISIBLE + 4;
  const separator = first.slice(earliest, shared).search(/[^\p{L}\p{N}]./u);
  return separator < 0 ? shared - 4 : earliest + separator + 1;
}

function replacingEqual(labels: readonly string[], other: (label: string, index: number) => string): readonly string[] {
  const equal = group(labels, (label) => label);
  return labels.map((label, index) => (equal.get(label)?.length === 1 ? label : other(label, index)));
}
