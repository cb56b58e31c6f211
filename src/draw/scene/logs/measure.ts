/** Measures the content of the logs form. A log's row has a head (name and role), cells, and a tail (other state). */
import type { ProcessId } from '../../../core/model/scenario.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { Content } from '../input/content.ts';
import { largestIn, type SpaceNeeds } from '../needs/space-needs.ts';
import { logOf, narrowestCell, TALL_CELL } from './cell.ts';
import { bodyLines, headLines, heightOf, widthOf } from './lines.ts';

/** Widths and heights are in px at scale 1, and 0 if the scene lacks the part. */
export interface LogsMeasures {
  readonly headWidth: number;
  readonly tailWidth: number;
  readonly rowHeight: number;
  /** The same two with long lines in the tail. */
  readonly wideTailWidth: number;
  readonly wideRowHeight: number;
  readonly spanLabelWidth: number;
  readonly cellWidth: number;
  /** The length of the longest log, up to `MAX_CELLS`. */
  readonly cellCount: number;
  /** The most cells that a span frames, up to `LONGEST_SPAN`. */
  readonly spanLength: number;
  /** The `term ` of a cell's `term 2`. */
  readonly subscriptNameWidth: number;
  /** The `2` of a cell's `term 2`. */
  readonly subscriptWidth: number;
  /** Above the ruler: the name of the threshold line (`logs.line`), such as "high watermark". */
  readonly thresholdLabelHeight: number;
  /** Below the logs: the notes left and right of the threshold line. */
  readonly thresholdNotesHeight: number;
  readonly groupLabelHeight: number;
  readonly legendLineHeight: number;
  /** The size of a process when it is drawn as a card, without a log. */
  readonly [card: `${'cardWidth' | 'cardHeight'} ${ProcessId}`]: number;
}

/** Stored as 0 or 1, so that the maximum says whether it is ever true in the run. */
type Flag = 'hasButtons' | `hasLog ${ProcessId}`;

export const PADDING = 8;
export const CELL_GAP = 8;
/** The height of the ruler, of a legend line, and of the threshold line's labels. */
export const LABEL_HEIGHT = 22;
const GROUP_LABEL_HEIGHT = 14;
/** A longer log does not ask for more columns. */
const MAX_CELLS = 14;
const LONGEST_SPAN = 8;

export function isEver(needs: SpaceNeeds, flag: Flag): boolean {
  return largestIn<Record<Flag, number>>(needs)(flag) > 0;
}

export function measureLogs({ scene, cards, groups }: Content): Record<string, number> {
  const sizes: Record<string, number> = {};
  const atLeast = (name: keyof LogsMeasures | Flag, size: number) => {
    sizes[name] = Math.max(sizes[name] ?? 0, size);
  };
  atLeast('thresholdLabelHeight', scene.logs?.line ? LABEL_HEIGHT : 0);
  atLeast('thresholdNotesHeight', scene.logs?.line?.left || scene.logs?.line?.right ? LABEL_HEIGHT : 0);
  atLeast('groupLabelHeight', groups.length > 0 ? GROUP_LABEL_HEIGHT : 0);
  atLeast('legendLineHeight', scene.logs?.key?.length || scene.logs?.subscript ? LABEL_HEIGHT : 0);
  atLeast('subscriptNameWidth', textWidth(`${scene.logs?.subscript ?? ''} `, FONTS.label));
  for (const card of cards) {
    const isLog = scene.logs?.of.includes(card.id) === true;
    const head = headLines(card);
    const body = bodyLines(card, isLog ? 1 : 0);
    atLeast(`cardWidth ${card.id}`, widthOf([...head, ...body]) + 2 * PADDING);
    atLeast(`cardHeight ${card.id}`, heightOf([...head, ...body]) + 2 * PADDING);
    // In play by hand, `withControls` reserves a row without a value for each button.
    atLeast('hasButtons', Number(card.rows.some((row) => row.kind === 'value' && row.text === '')));
    if (!isLog) continue;
    const { cells, positions, span } = logOf(card);
    atLeast(`hasLog ${card.id}`, 1);
    atLeast('headWidth', widthOf(head) + 2 * PADDING);
    atLeast('tailWidth', body.length > 0 ? widthOf(body) + 2 * PADDING : CELL_GAP / 2);
    atLeast('rowHeight', Math.max(heightOf(head), heightOf(body), TALL_CELL + 2) + 4);
    const isWrapped = body.length >= card.rows.length;
    const wide = isWrapped ? bodyLines(card, 1, undefined, true) : body;
    atLeast('wideTailWidth', wide.length > 0 ? widthOf(wide) + 2 * PADDING : CELL_GAP / 2);
    atLeast('wideRowHeight', Math.max(heightOf(head), heightOf(wide), TALL_CELL + 2) + 4);
    atLeast('spanLabelWidth', span?.label ? textWidth(span.label, FONTS.strong) + 2 * CELL_GAP : 0);
    atLeast('spanLength', span ? Math.min(span.to - span.from, LONGEST_SPAN) : 0);
    atLeast('cellCount', Math.min(Math.max(cells.length, Math.ceil(span?.to ?? 0)), MAX_CELLS));
    atLeast('legendLineHeight', positions.length > 0 ? LABEL_HEIGHT : 0);
    for (const cell of cells) {
      atLeast('cellWidth', narrowestCell(cell));
      if (cell.subscript !== undefined) atLeast('subscriptWidth', textWidth(cell.subscript, FONTS.label));
    }
  }
  return sizes;
}
