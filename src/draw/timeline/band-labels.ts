/** Places the role and outage labels above the lanes' bands. Each stays visible while its span is, and none overlap. */

import * as strings from '#strings/timeline.ts';
import type { Box } from '../../core/base/geometry.ts';
import type { Tone } from '../../core/sim/protocol/presentation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { FONTS, type Font, textWidth } from '../text.ts';
import { epochOf, type LaneSpans, type RoleSpan, spansIn } from './lane-spans.ts';
import type { Row, Rows } from './rows.ts';
import { shown, type TimeScale, xOf } from './scale.ts';
import type { Tones } from './tones.ts';

export interface BandLabel {
  readonly key: string;
  readonly x: number;
  /** Baseline. */
  readonly y: number;
  readonly text: string;
  /** The font size, px. */
  readonly size: number;
  readonly tone: Tone | 'outage';
  /** Colours the swatch before the words. */
  readonly epoch: number | undefined;
}

/** The width of the shortest label, in ems. */
const ADVANCE = 0.6;
export const SWATCH = 9;
const GAP = 8;
/** With more visible role changes than this over all lanes, labels are spaced further apart. */
const MAX_LABELS = 150;

export function bandLabels(
  spans: LaneSpans,
  rows: Rows,
  scale: TimeScale,
  tones: Tones,
  reached: TrueTime,
): readonly BandLabel[] {
  if (!rows.labelled) return [];
  const view = shown(scale);
  const size = Math.min(rows.wordSize, 15);
  const shortest = ADVANCE * size * scale.grain;
  const isEven = scale.spacing !== undefined;
  // Short lanes fit only one line of text between them. With even spacing, message captions need that line.
  const isCramped = isEven && !rows.isTall;
  const labels: BandLabel[] = [];
  for (const row of rows.rows) {
    const span = spans.lanes[row.lane];
    if (row.client || span === undefined) continue;
    const until = Math.min(view.to, reached);
    const roles = spansIn(span.roles, view.from, until, shortest).filter(
      ({ role }) => !isCramped || tones.isSpoken(role),
    );
    const outages = spansIn(span.outages, view.from, until, shortest);
    const share = MAX_LABELS / rows.rows.length;
    const gap = roles.length > share ? scale.width / share : GAP;
    const taken: [number, number][] = [];
    const add = (label: BandLabel | undefined, room: number) => {
      if (label === undefined) return;
      const end = label.x + widthOf(label);
      const apart = label.tone === 'leading' || label.tone === 'outage' ? GAP : gap;
      if (end - label.x > room || taken.some(([from, to]) => label.x < to + apart && end + apart > from)) return;
      taken.push([label.x, end]);
      labels.push(label);
    };
    // Under the last lane there are no arrows.
    const isBelow = isEven && !isCramped && row === rows.rows.at(-1);
    const baseline = isBelow ? row.y + 8 + size : row.y - Math.min(11, row.height * 0.36);
    const sticky = (from: TrueTime) => Math.max(xOf(scale, from), 4);
    const room = (from: TrueTime, to: TrueTime) =>
      Math.min(xOf(scale, Math.min(to, reached)), scale.width) - sticky(from);
    for (const span of outages)
      add({ ...outageLabel(row, span.kind, sticky(span.from), baseline), size }, room(span.from, span.to));
    // Leaders' labels have priority.
    const ranked = [...roles].sort((a, b) => rank(tones.role(b.role)) - rank(tones.role(a.role)));
    for (const span of ranked) {
      const free = room(span.from, span.to);
      const said = isEven && tones.isSpoken(span.role) ? { ...span, detail: undefined } : span;
      const fitting = wordings(said, tones)
        .map((text) => roleLabel(row, said, tones, sticky(span.from), baseline, text))
        .flatMap((label) => [size, Math.min(size, 13)].map((one) => ({ ...label, size: one })))
        .find((label) => widthOf(label) <= free - (isEven ? GAP : 0));
      add(fitting, free);
    }
  }
  return labels;
}

export function widthOf(label: Pick<BandLabel, 'text' | 'epoch' | 'size'>): number {
  return textWidth(label.text, fontOfLabel(label)) + (label.epoch === undefined ? 0 : SWATCH);
}

export function fontOfLabel({ size }: Pick<BandLabel, 'size'>): Font {
  return { ...FONTS.label, size };
}

export function boxOfLabel(label: BandLabel): Box {
  return { x: label.x, y: label.y - label.size * 0.8, width: widthOf(label), height: label.size };
}

function rank(tone: Tone): number {
  return tone === 'leading' ? 2 : tone === 'seeking' ? 1 : 0;
}

/** The alternative labels for a role, longest first. */
function wordings(span: RoleSpan, tones: Tones): readonly string[] {
  const spoken = tones.isSpoken(span.role);
  const title = spoken || tones.role(span.role) !== 'following' ? tones.title(span.role) : '';
  const epoch = epochOf(span.detail)?.text ?? '';
  const whole = [title, epoch].filter((part) => part !== '').join(' · ');
  return (spoken ? [whole, title, epoch] : [whole, epoch]).filter((text) => text !== '');
}

type Unsized = Omit<BandLabel, 'size'>;

function roleLabel(row: Row, span: RoleSpan, tones: Tones, x: number, y: number, text: string): Unsized {
  const tone = tones.role(span.role);
  return { key: `${row.lane} ${span.from}`, x, y, text, tone, epoch: epochOf(span.detail)?.value };
}

function outageLabel(row: Row, kind: 'paused' | 'down', x: number, y: number): Unsized {
  return {
    key: `${row.lane} ${kind} ${x}`,
    x: kind === 'down' ? x + 10 : x,
    y,
    text: kind === 'down' ? strings.down : strings.paused,
    tone: 'outage',
    epoch: undefined,
  };
}
