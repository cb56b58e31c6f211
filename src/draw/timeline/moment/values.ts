/** The values that a moment is about, for each lane. They are taken from the cards of the protocol's scene. */

import * as strings from '#strings/timeline-labels.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import { type About, aboutOf } from '../../../story/moments/about.ts';
import { hasAnyOf } from '../../../story/moments/labels.ts';
import { type Moment, worded } from '../../../story/moments/moment-type.ts';
import { originOf } from '../../../story/origin.ts';
import { type CardContent, type Content, contentOf, type RowContent } from '../../scene/input/content.ts';
import { chosenRows, namesProcess, type ToldCards } from './chosen-rows.ts';
import { logsOf } from './logs.ts';
import { type Item, isReplacedBy, itemsOf } from './value-items.ts';

export interface LaneValues {
  readonly lane: number;
  /** From left to right: the label of each row, and its value or its cells. */
  readonly items: readonly Item[];
  /** The card's short note, or empty. */
  readonly note: string;
  readonly isHarm: boolean;
  /** The most important row. `before` is its previous value, if the moment changed it. */
  readonly row: RowContent | undefined;
  readonly before: readonly Item[];
  /** What the subscripts of its cells mean, if it has any. */
  readonly subscript: string | undefined;
}

/** A row's previous value is shown only if it has at most this many items. */
const MAX_OLD_ITEMS = 2;
export const SEPARATOR: Item = { text: '|', isLabel: true };

type Figures = ToldCards & ReturnType<typeof figuresAt>;

interface Lane {
  readonly lane: number;
  readonly card: CardContent;
  /** The rows to write after its log, the most important first. */
  readonly rows: readonly RowContent[];
  write(row: RowContent): readonly Item[];
}

/** `lanes` are the lanes involved in the moment, and `captions` are the captions of its messages. */
export function valuesAt(
  run: Simulation,
  { moment, about }: { readonly moment: Moment; readonly about: About },
  { lanes, captions }: Pick<ToldCards, 'lanes' | 'captions'>,
): readonly LaneValues[] {
  if (run.protocol.logicalClock) return [];
  const isSaid = (label: string) => hasAnyOf(label, [...about.values, ...about.processes]);
  const figures = { ...figuresAt(run, moment, about), run, moment, about, lanes, captions, isSaid };
  const chosen = chosenRows(figures).map((rows, lane) => besideLog(figures, rows, lane));
  const write = writerOf(chosen.flat(), isSaid);
  return figures.content.cards
    .map((card, lane) => ({ lane, ...valuesOfLane(figures, { lane, card, rows: chosen[lane] ?? [], write }) }))
    .filter(({ items, note }) => items.length > 0 || note !== '');
}

/** The values to show between two moments, when no sentence selects any. */
export function stateAt(run: Simulation, at: TrueTime): readonly LaneValues[] {
  const moment: Moment = { at, event: undefined, process: undefined, title: '', weight: 'detail', ...worded('') };
  return valuesAt(run, { moment, about: aboutOf(run, undefined) }, { lanes: [], captions: [] });
}

/**
 * The rows to show next to a lane's log: at most one, for the moment's process, if the log comes from another figure.
 */
function besideLog({ logs, content, table, moment }: Figures, rows: readonly RowContent[], lane: number) {
  if (!logs.has(lane)) return rows;
  const others = rows.filter((row) => row.label !== strings.log);
  return content.cards[lane]?.id === moment.process && table !== content ? others.slice(0, 1) : [];
}

function valuesOfLane(figures: Figures, own: Lane) {
  const { moment, table } = figures;
  const { lane, card, rows, write } = own;
  const log = figures.logs.get(lane);
  const row = log?.row ?? rows[0];
  const others = card.rows.filter((one) => rows.includes(one)).flatMap((one) => [SEPARATOR, ...write(one)]);
  const items = log ? [...log.items, ...others] : others.slice(1);
  return {
    items,
    note: (row?.kind === 'cells' && row.span?.label) || (showsNote(figures, own) ? card.note : ''),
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

/**
 * The run's figure at the moment (`content`) and just before it (`earlier`), the figure that has the logs (`table`),
 * and those logs.
 */
function figuresAt(run: Simulation, moment: Moment, about: About) {
  const before = passingWorld(run, Math.max(moment.at - 1, 0));
  const world = passingWorld(run, moment.at);
  const figureOf = (id: string | undefined) => {
    const usual = contentOf(run, world, id);
    const subject = logEndsBeforeShownRange(usual, moment.process) ? moment.process : undefined;
    return [subject ? contentOf(run, world, id, subject) : usual, contentOf(run, before, id, subject)] as const;
  };
  const figure = figureWithValues(run, world);
  const [content, earlier] = figureOf(figure);
  const hasLogsFigure = run.protocol.figures?.some((one) => typeof one !== 'string' && one.id === 'logs');
  const [table, oldTable] = hasLogsFigure && !content.scene.logs ? figureOf('logs') : [content, earlier];
  return { content, earlier, table, logs: logsOf(table, oldTable, moment, about) };
}

function logEndsBeforeShownRange({ scene, cards }: Content, process = ''): boolean {
  const { first = 1, of = [] } = scene.logs ?? {};
  const row = cards.find(({ id }) => id === process)?.rows[0];
  return first > 1 && of.includes(process) && (row?.kind !== 'cells' || row.cells.length === 0);
}

/**
 * Returns a function that converts a row to items. Subscripts are kept only if they differ among `rows`. Serial numbers
 * such as `#2` are kept only if the sentence also mentions one.
 */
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

/** The gallery run's figure. Undefined, meaning the main scene, if that figure's cards have no rows, as in a chart. */
function figureWithValues(run: Simulation, world: World): string | undefined {
  const view = originOf(run).gallery?.view;
  return view && contentOf(run, world, view).cards.some(({ rows }) => rows.length > 0) ? view : undefined;
}
