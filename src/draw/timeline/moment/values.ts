/** The values that a moment is about, taken from the cards of the protocol's scene, for their lanes. */

import * as strings from '#strings/timeline-labels.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import type { About } from '../../../story/moments/about.ts';
import { carries, hasAnyOf } from '../../../story/moments/labels.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { originOf } from '../../../story/origin.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { type CardContent, type Content, contentOf, type RowContent } from '../../scene/input/content.ts';
import { emsOf } from '../axes/plane.ts';
import { chosenRows, namesProcess, newRole, type ToldCards } from './chosen-rows.ts';
import { type LaneLog, logsOf } from './logs.ts';
import { type Item, isReplacedBy, itemsOf } from './value-items.ts';

export interface LaneValues {
  readonly lane: number;

  readonly at: TrueTime;
  /** The room to leave for a role that the process takes just then, in ems. */
  readonly indent: number;
  /** They end at their time instead of beginning there, because all arrows are on the other side. */
  readonly isLeft: boolean;
  /** From left to right: the label of each row, and its value or its cells. */
  readonly items: readonly Item[];
  /** The card's consequence in a few words, or empty. */
  readonly note: string;
  /** The note is about an earlier event of the picture, at this time. */
  readonly noteAt?: TrueTime | undefined;
  readonly isHarm: boolean;
  /** The row that matters most, and what it was before the moment, if that has changed it. */
  readonly row: RowContent | undefined;
  readonly before: readonly Item[];
  /** What the subscripts of its cells mean, if it has any. */
  readonly subscript: string | undefined;
  /** The sentence names the process. The values of others give way to arrows. */
  readonly isNamed: boolean;
}

/** The indent after a new role, as a multiple of the width of its title. */
const ROLE_INDENT = 1.1;
/** A row's old value is shown only if it has no more items than these. */
const MAX_OLD_ITEMS = 2;
const SEPARATOR: Item = { text: '|', isLabel: true };

type Figures = ToldCards & ReturnType<typeof figuresAt>;

interface Lane {
  readonly lane: number;
  readonly card: CardContent;
  /** The rows to write after its log, the most important first. */
  readonly rows: readonly RowContent[];
  write(row: RowContent): readonly Item[];
}

/** `lanes` take part in the moment, and `captions` are those of its messages. */
export function valuesAt(
  run: Simulation,
  { moment, about, span }: { readonly moment: Moment; readonly about: About; readonly span: TimeSpan },
  { lanes, captions }: Pick<ToldCards, 'lanes' | 'captions'>,
): readonly LaneValues[] {
  if (run.protocol.logicalClock) return [];
  const { at } = moment;
  const isSaid = (label: string) => hasAnyOf(label, [...about.values, ...about.processes]);
  const figures = { ...figuresAt(run, moment, about), run, moment, about, lanes, captions, isSaid };
  const chosen = chosenRows(figures).map((rows, lane) => besideLog(figures, rows, lane));
  const write = writerOf(chosen.flat(), isSaid);
  const indent = sharedIndent(figures, chosen);
  const isLeft = at > 0 && span.from === at && span.to > at && figures.logs !== undefined && indent === 0;
  return figures.content.cards
    .map((card, lane) => {
      // A client's operation may go on, and needs its lane.
      const rows = lane >= run.trace.serverCount && span.to > at ? [] : (chosen[lane] ?? []);
      return { lane, at, indent, isLeft, ...valuesOfLane(figures, { lane, card, rows, write }) };
    })
    .filter(({ items, note }) => items.length > 0 || note !== '');
}

/** Beside a drawn log, only the moment's process has a row, and only if the log comes from another figure. */
function besideLog({ all, logs, content, table, moment }: Figures, rows: readonly RowContent[], lane: number) {
  const others = rows.filter((row) => !all.has(lane) || row.label !== strings.log);
  if (!logs?.has(lane)) return others;
  return content.cards[lane]?.id === moment.process && table !== content ? others.slice(0, 1) : [];
}

/** The values of all lanes line up after the longest new role. */
function sharedIndent({ run, moment, logs }: Figures, chosen: readonly (readonly RowContent[])[]): number {
  const widths = chosen.map((rows, lane) =>
    rows.length > 0 || logs?.has(lane) ? emsOf(newRole(run, lane, moment)) : 0,
  );
  return ROLE_INDENT * Math.max(0, ...widths);
}

function valuesOfLane(figures: Figures, own: Lane) {
  const { moment, table } = figures;
  const { lane, card, rows, write } = own;
  const log = figures.logs?.get(lane);
  const row = log?.row ?? rows[0];
  const others = card.rows.filter((one) => rows.includes(one)).flatMap((one) => [SEPARATOR, ...write(one)]);
  const items = log ? [...log.items, ...others] : others.slice(1);
  return {
    items,
    note: (row?.kind === 'cells' && row.span?.label) || (showsNote(figures, own) ? card.note : ''),
    isNamed: namesProcess(figures, card),
    isHarm: card.hue === 'fault' || (card.id === moment.process && moment.weight === 'harm'),
    row,
    before: log?.before ?? replacedValue(figures, own),
    subscript: items.some(({ cell }) => cell?.subscript) ? table.scene.logs?.subscript : undefined,
  };
}

function showsNote(figures: Figures, { card, lane }: Lane): boolean {
  return namesProcess(figures, card) || figures.lanes.includes(lane);
}

/** The old value of the first row, if the moment's process has just replaced it. */
function replacedValue({ moment, earlier, isSaid }: Figures, { card, lane, rows, write }: Lane): readonly Item[] {
  const [row] = rows;
  if (row === undefined || card.id !== moment.process) return [];
  const old = earlier.cards[lane]?.rows[card.rows.indexOf(row)];
  if (old?.label !== row.label) return [];
  const oldItems = itemsOf(old, isSaid);
  const isShown = oldItems.length <= MAX_OLD_ITEMS && isReplacedBy(oldItems, itemsOf(row, isSaid));
  return isShown ? write({ ...old, label: strings.before }) : [];
}

/** The run's figure at the moment and just before it, the figure that has `all` logs, and the `logs` to draw. */
function figuresAt(run: Simulation, moment: Moment, about: About) {
  const before = passingWorld(run, Math.max(moment.at - 1, 0));
  const world = passingWorld(run, moment.at);
  const figureOf = (id: string | undefined) => {
    const usual = contentOf(run, world, id);
    const subject = endsBeforeFigure(usual, moment.process) ? moment.process : undefined;
    return [subject ? contentOf(run, world, id, subject) : usual, contentOf(run, before, id, subject)] as const;
  };
  const figure = figureWithValues(run, world);
  const [content, earlier] = figureOf(figure);
  const hasLogsFigure = run.protocol.figures?.some((one) => typeof one !== 'string' && one.id === 'logs');
  const [table, oldTable] = hasLogsFigure && !content.scene.logs ? figureOf('logs') : [content, earlier];
  const all = logsOf(table, oldTable, moment, about);
  return {
    content,
    earlier,
    table,
    all,
    logs: areLogsWanted([...all.values()], about, table === content) ? all : undefined,
  };
}

function endsBeforeFigure({ scene, cards }: Content, process = ''): boolean {
  const { first = 1, of = [] } = scene.logs ?? {};
  const row = cards.find(({ id }) => id === process)?.rows[0];
  return first > 1 && of.includes(process) && (row?.kind !== 'cells' || row.cells.length === 0);
}

/** Subscripts are written only if they differ among `rows`. A serial number such as `#2` also needs the sentence to name one. */
function writerOf(
  rows: readonly RowContent[],
  isSaid: (words: string) => boolean,
): (row: RowContent) => readonly Item[] {
  const cells = rows.flatMap((row) => (row.kind === 'cells' ? row.cells : []));
  const subscripts = [...new Set(cells.flatMap(({ subscript }) => subscript ?? []))];
  const matter = subscripts.length > 1 && subscripts.some((one) => !one.startsWith('#') || isSaid(one.slice(1)));
  return (row) =>
    itemsOf(row, isSaid).map((item) =>
      item.cell && !matter ? { ...item, cell: { ...item.cell, subscript: '' } } : item,
    );
}

/** The moment changes them. In a run that is about its logs, a difference or an entry of the moment is enough. */
function areLogsWanted(logs: readonly LaneLog[], { values }: About, isMainFigure: boolean): boolean {
  if (logs.some(({ isChanged }) => isChanged)) return true;
  const lines = logs.map(({ items }) => items.map((item) => item.text).join(' '));
  const isNotable = ({ text: words, isFramed }: Item) => isFramed || carries(words, values);
  return isMainFigure && (new Set(lines).size > 1 || logs.some(({ items }) => items.some(isNotable)));
}

export function contentAt(run: Simulation, at: TrueTime): Content {
  const world = passingWorld(run, at);
  return contentOf(run, world, figureWithValues(run, world));
}

/** The run's own figure. If its cards are blank, as those of a chart are, the main scene. */
function figureWithValues(run: Simulation, world: World): string | undefined {
  const view = originOf(run).gallery?.view;
  return view && contentOf(run, world, view).cards.some(({ rows }) => rows.length > 0) ? view : undefined;
}
