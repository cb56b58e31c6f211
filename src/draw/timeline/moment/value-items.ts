/** A card's row as a short line of words and cells. */

import { group, sum } from 'd3';
import { countOf } from '#strings/scene.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { type CellContent, NOTHING, type RowContent } from '../../scene/input/content.ts';
import { MAX_CELLS_SHOWN } from '../../scene/layout/row-size.ts';
import { FONTS } from '../../text.ts';
import { emsOf } from '../axes/plane.ts';

export interface Item {
  readonly text: string;
  readonly isLabel?: boolean;
  readonly cell?: CellContent;
  /** In a table of logs: the width of its column in ems, the ruler's word above it, and how much it matters. */
  readonly column?: { readonly width: number; readonly heading: string; readonly weight: number };
  /** The sentence is about this cell. */
  readonly isFramed?: boolean;
}

/** In ems of the small font. */
const EM = { widest: 21, gap: 0.3, cell: 0.5 } as const;

/** A longer row shows the cells up to the last that the sentence names. */
const MAX_CELLS = 6;

type IsSaid = (words: string) => boolean;

/** Empty if the row holds nothing that can be written. */
export function itemsOf(row: RowContent, isSaid: IsSaid): readonly Item[] {
  const label = row.label === '' ? [] : [{ text: row.label, isLabel: true }];
  if (row.kind === 'count') return [...label, { text: countOf(row.count, row.of) }];
  if (row.kind === 'value') return row.text === NOTHING ? [] : [...label, { text: row.text }];
  const cells = cellItems(row.kind === 'cells' ? row.cells.slice(-MAX_CELLS_SHOWN) : []);
  const end = Math.max(cells.findLastIndex((one) => isSaid(one.text)) + 1 || cells.length, MAX_CELLS);
  const some = cells.slice(end - MAX_CELLS, end);
  while (some.length > 1 && sum([...label, ...some], itemWidth) > EM.widest - 3.5) some.shift();
  const isWhole = (index: number) => index < 0 || row.kind !== 'cells' || row.cells.length <= MAX_CELLS_SHOWN;
  const more = (index: number) =>
    some.at(index) === cells.at(index) && isWhole(index) ? [] : [{ text: '…', isLabel: true }];

  return cells.length === 0 ? [] : [...label, ...more(0), ...some, ...more(-1)];
}

/** Three or more equal words in a row are written once, with their number. */
function cellItems(cells: readonly CellContent[]): readonly Item[] {
  let first = 0;
  const runs = group(cells, (cell, index) => {
    if (!isSame(cell, cells[first])) first = index;
    return first;
  });
  return [...runs.values()].flatMap((equal) => {
    const items = equal.filter((cell) => cell.text).map((cell) => ({ text: cell.text, cell }));
    const [item] = items;
    return item && items.length > 2 && item.text.length > 3
      ? [{ ...item, text: `${item.text} (${items.length})` }]
      : items;
  });
}

export function itemWidth({ text: words, isLabel, cell, column }: Item): number {
  if (column) return column.width;
  return (
    emsOf(words, isLabel ? FONTS.label : FONTS.strong) +
    EM.gap +
    (cell ? EM.cell + emsOf(cell.subscript ?? '') * 0.95 : 0) +
    (isLabel ? EM.gap : 0)
  );
}

export function rowsThatFit(rows: readonly RowContent[], isSaid: IsSaid): readonly RowContent[] {
  const kept: RowContent[] = [];
  for (const row of rows)
    if (
      sum(
        [...kept, row].flatMap((one) => itemsOf(one, isSaid)),
        itemWidth,
      ) <= EM.widest
    )
      kept.push(row);
  return kept;
}

/** Whether the old cells are worth showing: one of them is gone, or several were added at once. */
export function isReplacedBy(old: readonly Item[], items: readonly Item[]): boolean {
  const lacking = (from: readonly Item[], among: readonly Item[]) =>
    from.filter((one) => one.cell && one.text !== '?' && !among.some(({ text: words }) => words === one.text)).length;
  return lacking(old, items) > 0 || (old.length > 0 && lacking(items, old) > 1);
}

/** The words by which an author hides them. */
export function labelOfItems(items: readonly Item[]): string {
  return items.flatMap((item) => item.text || []).join(' ');
}
