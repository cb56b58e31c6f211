/** Where the figure's parts stand, px: a column for each write, a row for each client and each encoding. */

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Places {
  /** Writes that there is room for. */
  readonly columns: number;
  readonly isWide: boolean;
  /** A card, and the place of a row's verdict. */
  readonly width: number;
  readonly height: number;
  /** Type on a card. */
  readonly font: number;
  readonly end: number;
  readonly x: (column: number) => number;
  readonly clientY: (row: number) => number;
  readonly keptY: (row: number) => number;
  /** The line that parts writes from what is kept. */
  readonly rule: number;
}

const WIDE = 560;
const NAMES = { wide: 206, narrow: 100 } as const;
const VERDICT = { wide: 138, narrow: 30 } as const;
const COLUMN = { least: 45, most: 150, gap: 16 } as const;
const ROW = { least: 17, most: 62, gap: 8 } as const;
const FONT = 17;
/** Between the writes and what is kept. */
const HEAD = 26;

export function placesFor({ width, height }: Size, writes: number, clients: number, encodings: number): Places {
  const isWide = width >= WIDE;
  const names = isWide ? NAMES.wide : NAMES.narrow;
  const end = width - (isWide ? VERDICT.wide : VERDICT.narrow);
  const columns = Math.max(1, Math.min(writes, Math.floor((end - names) / COLUMN.least)));
  const column = Math.min((end - names) / columns, COLUMN.most);
  const row = Math.min(Math.max((height - HEAD - 10) / (clients + encodings), ROW.least), ROW.most);
  const rule = 4 + clients * row;
  return {
    columns,
    isWide,
    width: column - COLUMN.gap,
    height: Math.min(row - (row > 30 ? ROW.gap : 2), 44),
    font: Math.min(FONT, row - 5),
    end: names + columns * column + 4,
    x: (place) => names + (place + 0.5) * column,
    clientY: (place) => 4 + (place + 0.5) * row,
    keptY: (place) => rule + HEAD + (place + 0.5) * row,
    rule,
  };
}
