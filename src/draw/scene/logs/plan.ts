/** Decides which cards go on which side of the logs, and how much space they take. Lengths are in px at scale 1. */
import { sum } from 'd3';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { FONTS, textWidth } from '../../text.ts';
import { inTwoLines } from '../elements/focus-labels.ts';
import type { FocusArrow } from '../input/focus-arrows.ts';
import { wordsOfArrow } from '../input/focus-arrows.ts';
import { type Largest, largestIn, type SpaceNeeds } from '../needs/space-needs.ts';
import { isEver, LABEL_HEIGHT, type LogsMeasures, PADDING } from './measure.ts';

export interface Plan {
  readonly largest: Largest<LogsMeasures>;
  readonly isDense: boolean;
  readonly hasWideTails?: boolean;
  readonly isPortrait: boolean;
  readonly logs: readonly ProcessId[];
  /** The cards left of the logs, then those right of them. Empty in portrait. */
  readonly sides: readonly (readonly ProcessId[])[];
  /** Rows of up to two cards, alternately above and below the logs. Empty in landscape. */
  readonly bands: readonly (readonly ProcessId[])[];
  /** Above the ruler, and beside the cards. */
  readonly margin: number;
  /** From each edge of the picture to the logs. */
  readonly insets: Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>;
}

export const MARGIN = 4;
/** Beside the logs, for arrows that pass rows. */
const GUTTER = 36;
const MIN_BAND_HEIGHT = 66;
/** A label wider than `wrapWidth` takes two lines. `clearance` is the space around its text, both sides together. */
const ARROW_LABEL = { minWidth: 20, wrapWidth: 72, clearance: 46 };

export function planOf(needs: SpaceNeeds, isPortrait: boolean, isDense: boolean, only: readonly ProcessId[]): Plan {
  const largest = largestIn<LogsMeasures>(needs);
  const { of = [], left = [], right = [] } = needs.scene.logs ?? {};
  const all = [...new Set([...of, ...left, ...right, ...needs.cards.keys()])];
  const shown = all.filter((id) => only.includes(id));
  const logs = shown.filter((id) => isEver(needs, `hasLog ${id}`));
  const others = shown.filter((id) => !logs.includes(id));
  const sides = [others.filter((id) => !right.includes(id)), others.filter((id) => right.includes(id))];
  const margin = needs.isOfOneMoment ? MARGIN + PADDING : MARGIN;
  const top = margin + LABEL_HEIGHT + largest('thresholdLabelHeight') + largest('groupLabelHeight');
  const bottom =
    MARGIN +
    PADDING +
    largest('thresholdNotesHeight') +
    largest('legendLineHeight') * legendLines(needs.scene, isPortrait);
  const arrows = needs.focuses.flat().filter(({ weight }) => weight !== 'sibling');
  const passing = arrows.filter(
    ({ from, to }) =>
      logs.includes(from) && logs.includes(to) && Math.abs(logs.indexOf(from) - logs.indexOf(to)) > (isDense ? 0 : 1),
  );
  const gutter = GUTTER + (passing.length > 0 ? arrowLabelsWidth(passing) - PADDING : 0);
  if (isPortrait) {
    const bands = others.flatMap((_, index) => (index % 2 === 0 ? [sides.flat().slice(index, index + 2)] : []));
    const heightAt = (side: number) =>
      sum(bands.map((ids, index) => (index % 2 === side ? bandHeight(largest, ids) : 0)));
    const insets = {
      left: GUTTER,
      right: isDense ? gutter : GUTTER,
      top: top + heightAt(0),
      bottom: bottom + heightAt(1),
    };
    return { largest, margin, isPortrait, isDense, logs, sides: [], bands, insets };
  }
  const [before = 0, after = 0] = sides.map((ids, side) => {
    if (ids.length === 0) return side === 1 ? gutter : GUTTER;
    const own = arrows.filter(({ from, to }) => ids.includes(from) || ids.includes(to));
    return margin + Math.max(...ids.map((id) => largest(`cardWidth ${id}`))) + arrowLabelsWidth(own);
  });
  return {
    largest,
    margin,
    isPortrait,
    isDense,
    logs,
    sides,
    bands: [],
    insets: { left: before, right: after, top, bottom },
  };
}

/** Trades width for lower rows. */
export function withWideTails(plan: Plan): Plan {
  const largest: Plan['largest'] = (name) =>
    plan.largest(name === 'tailWidth' ? 'wideTailWidth' : name === 'rowHeight' ? 'wideRowHeight' : name);
  return { ...plan, largest, hasWideTails: true };
}

export function legendLines({ logs }: SpaceNeeds['scene'], isPortrait: boolean): number {
  return isPortrait && logs?.key !== undefined ? 2 : 1;
}

export function bandHeight(largest: Largest<LogsMeasures>, ids: readonly ProcessId[]): number {
  return Math.max(MIN_BAND_HEIGHT, ...ids.map((id) => largest(`cardHeight ${id}`))) + PADDING;
}

export function arrowLabelsWidth(arrows: readonly FocusArrow[]): number {
  const widths = arrows
    .map(wordsOfArrow)
    .flatMap((words) =>
      textWidth(words, FONTS.strong) > ARROW_LABEL.wrapWidth ? inTwoLines(words, FONTS.strong) : [words],
    )
    .map((words) => textWidth(words, FONTS.strong));
  return Math.max(ARROW_LABEL.minWidth, ...widths) + ARROW_LABEL.clearance;
}
