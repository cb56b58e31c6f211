/** The rules that a run follows, in two columns, on as many slides as they need. */

import { changedRule } from '#strings/claims.ts';
import * as strings from '#strings/listing.ts';
import { sectionLacks } from '../core/scenario/sections-off.ts';
import { changesIn } from '../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { Color } from '../draw/colors.ts';
import { layer } from '../draw/drawing.ts';
import type { Shade } from '../draw/palette.ts';
import { text } from '../draw/shapes.ts';
import { FONTS, type Font, wrapped } from '../draw/text.ts';
import { type ChangedRule, changedRules } from '../story/departures.ts';
import { type PrintedSection, printedListing } from '../story/printed-listing.ts';
import { onSurface } from './illustrator.ts';
import { DECK } from './slide-layout.ts';
import type { Slide } from './slides.ts';

interface Row {
  readonly words: string;
  readonly font: Font;
  readonly color: Color;
  readonly indent: number;
}

const STYLES = {
  heading: { font: { ...FONTS.strong, size: 20 }, color: 'ink', indent: 0 },
  sentence: { font: { ...FONTS.label, size: 18 }, color: 'ink', indent: 0 },
  expression: { font: { ...FONTS.subscript, size: 17 }, color: 'accent', indent: 20 },
  changed: { font: { ...FONTS.value, size: 17 }, color: 'fault', indent: 20 },
} as const;
const ROW_HEIGHT = 25;
const ROWS = Math.floor(DECK.picture.height / ROW_HEIGHT);
const GAP = 40;
const WIDTH = (DECK.picture.width - GAP) / 2;

export function ruleSlides(
  { protocol, scenario }: Pick<Simulation, 'protocol' | 'scenario'>,
  theme: Shade,
  link: string | undefined,
): readonly Slide[] {
  const followed = protocol.listing?.filter((section) => sectionLacks(section, scenario, protocol) === undefined);
  const own = changedRules({ protocol, scenario }).filter(({ owner }) => owner !== undefined);
  const sections = printedListing(followed, changesIn(scenario, protocol)).map((section) => rowsOf(section, own));
  const pages = chunks(inColumns(sections), 2);
  return pages.map((columns, page) => {
    const shapes = columns.flatMap((rows, column) =>
      rows.map(({ words, font, color, indent }, row) =>
        text(words, { x: column * (WIDTH + GAP) + indent, y: (row + 0.5) * ROW_HEIGHT }, font, color),
      ),
    );
    const title = strings.rulesOf(protocol.title) + (pages.length > 1 ? ` (${page + 1}/${pages.length})` : '');
    const alt = shapes.map((one) => one.text).join(' ');
    const picture = { ...onSurface({ ...DECK.picture, layers: [layer(shapes)] }, theme), alt };
    return { title: [{ text: title, color: undefined }], body: [], choices: [], picture, notes: [], link };
  });
}

/** `own`: the lines that are for one process. */
function rowsOf({ heading, lines }: PrintedSection, own: readonly ChangedRule[]): readonly Row[] {
  const rows = (whole: string, style: Omit<Row, 'words'>) =>
    wrapped(whole, style.font, WIDTH - style.indent).map((words) => ({ ...style, words }));
  return [
    ...rows(heading, STYLES.heading),
    ...lines.flatMap(({ text, rule }) => [
      ...rows(text, STYLES.sentence),
      ...(rule?.isChanged
        ? rows(`${changedRule} ${rule.expression}`, STYLES.changed)
        : rows(rule?.expression ?? '', STYLES.expression)),
      ...own
        .filter(({ id }) => id === rule?.id)
        .flatMap(({ owner, expression }) => rows(`${owner}: ${expression}`, STYLES.changed)),
    ]),
  ];
}

/** A section is split only if it is higher than a column. */
function inColumns(sections: readonly (readonly Row[])[]): readonly (readonly Row[])[] {
  const columns: Row[][] = [];
  for (const rows of sections.flatMap((section) => chunks(section, ROWS))) {
    const last = columns.at(-1);
    if (last && last.length + rows.length < ROWS) last.push({ ...STYLES.sentence, words: '' }, ...rows);
    else columns.push(rows);
  }
  return columns;
}

function chunks<Item>(items: readonly Item[], size: number): readonly Item[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );
}
