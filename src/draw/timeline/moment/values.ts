/** The values that a moment is about, taken from the cards of the protocol's scene, for their lanes. */

import * as strings from '#strings/timeline-marks.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { RoleDetail } from '../../../core/sim/protocol/runtime.ts';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import type { World } from '../../../core/sim/world.ts';
import { sendsOf } from '../../../story/find-messages.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { originOf } from '../../../story/origin.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { type Content, contentOf, hasChanged, type RowContent } from '../../scene/input/content.ts';
import { emsOf } from '../axes/plane.ts';
import { hasBand } from '../lanes/epochs.ts';
import { firstFrom } from '../messages/endings.ts';
import { tonesOf } from '../tones.ts';
import { type LaneLog, logsOf } from './logs.ts';
import { mentions, quotes, stemsOf } from './mentions.ts';
import { type Item, isReplacedBy, itemsOf, rowsThatFit } from './value-items.ts';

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

/** `lanes` take part in the moment. */
export function valuesAt(
  run: Simulation,
  { moment, span }: { readonly moment: Moment; readonly span: TimeSpan },
  lanes: readonly number[],
): readonly LaneValues[] {
  if (run.protocol.logicalClock) return [];
  const { at, process, text: sentence } = moment;
  const { content, earlier, table, all, logs } = figuresAt(run, moment);
  const { cards } = content;
  const isSaid = (words: string) => mentions(sentence, words);
  const chosen = chosenRows(run, moment, [content, earlier], lanes).map((rows, lane) =>
    rows
      .filter((row) => !all.has(lane) || row.label !== strings.log)
      .slice(0, logs?.has(lane) ? Number(cards[lane]?.id === process && table !== content) : undefined),
  );
  const written = writerOf(chosen.flat(), isSaid);
  // The values of all lanes line up.
  const indent = Math.max(
    0,
    ...chosen.map((rows, lane) => (rows.length > 0 || logs?.has(lane) ? emsOf(newRole(run, lane, moment)) * 1.1 : 0)),
  );
  const isLeft = at > 0 && span.from === at && span.to > at && logs !== undefined && indent === 0;
  return cards.flatMap((card, lane) => {
    // A client's operation may go on, and needs its lane.
    const kept = lane >= run.trace.serverCount && span.to > at ? [] : (chosen[lane] ?? []);
    const log = logs?.get(lane);
    const row = log?.row ?? kept[0];
    const isMain = card.id === process;
    const isNamed = isMain || isSaid(card.id);
    const old = row && isMain ? earlier.cards[lane]?.rows[card.rows.indexOf(row)] : undefined;
    const others = card.rows
      .filter((one) => kept.includes(one))
      .flatMap((one, index) => [...(index > 0 || log ? [{ text: '|', isLabel: true }] : []), ...written(one)]);
    const items = [...(log?.items ?? []), ...others];
    const before =
      log?.before ??
      (row &&
      old?.label === row.label &&
      itemsOf(old, isSaid).length <= 2 &&
      isReplacedBy(itemsOf(old, isSaid), itemsOf(row, isSaid))
        ? written({ ...old, label: strings.before })
        : []);
    const note =
      (row?.kind === 'cells' && row.span?.label) ||
      (isMain || (isNamed && card.hue === 'fault') || ((isNamed || lanes.includes(lane)) && isSaid(card.note))
        ? card.note
        : '');
    const isHarm = card.hue === 'fault' || (isMain && moment.weight === 'harm');
    const subscript = items.some(({ cell }) => cell?.subscript) ? table.scene.logs?.subscript : undefined;
    return items.length > 0 || note !== ''
      ? [{ lane, at, indent, isLeft, items, note, isNamed, isHarm, row, before, subscript }]
      : [];
  });
}

/** The run's figure at the moment and just before it, the figure that has `all` logs, and the `logs` to draw. */
function figuresAt(run: Simulation, moment: Moment) {
  const before = passingWorld(run, Math.max(moment.at - 1, 0));
  const world = passingWorld(run, moment.at);
  const figureOf = (id: string | undefined) => {
    const usual = contentOf(run, world, id);
    const about = endsBeforeFigure(usual, moment.process) ? moment.process : undefined;
    return [about ? contentOf(run, world, id, about) : usual, contentOf(run, before, id, about)] as const;
  };
  const figure = figureWithValues(run, world);
  const [content, earlier] = figureOf(figure);
  const hasLogsFigure = run.protocol.figures?.some((one) => typeof one !== 'string' && one.id === 'logs');
  const [table, oldTable] = hasLogsFigure && !content.scene.logs ? figureOf('logs') : [content, earlier];
  const all = logsOf(table, oldTable, moment);
  return {
    content,
    earlier,
    table,
    all,
    logs: areLogsWanted([...all.values()], moment.text, table === content) ? all : undefined,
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

/** The sentence speaks of them, or entries are replaced. In a run that is about its logs, a difference is enough. */
function areLogsWanted(logs: readonly LaneLog[], sentence: string, isMainFigure: boolean): boolean {
  const lines = logs.map(({ items }) => items.map((item) => item.text).join(' '));
  if (mentions(sentence, `${strings.log} logs ${strings.entries}`) || logs.some(({ before }) => before.length > 0))
    return true;
  const isNotable = ({ text: words, isFramed }: Item) => isFramed || quotes(sentence, words);
  return isMainFigure && (new Set(lines).size > 1 || logs.some(({ items }) => items.some(isNotable)));
}

export function contentAt(run: Simulation, at: TrueTime): Content {
  const world = passingWorld(run, at);
  return contentOf(run, world, figureWithValues(run, world));
}

/** The run's own figure. If its cards are blank, as those of a lane area are, the main scene. */
function figureWithValues(run: Simulation, world: World): string | undefined {
  const view = originOf(run).gallery?.view;
  return view && contentOf(run, world, view).cards.some(({ rows }) => rows.length > 0) ? view : undefined;
}

/** For each lane, the rows of its card that the sentence speaks of, the most important first. */
function chosenRows(
  run: Simulation,
  moment: Moment,
  [{ cards, scene }, earlier]: readonly [Content, Content],
  lanes: readonly number[],
): readonly (readonly RowContent[])[] {
  // Of `x=first`, a cell may have only the word.
  const said = [moment.text, ...(moment.text.match(/=\p{L}+/gu) ?? [])].join(' ');
  const isSaid = (words: string) => mentions(said, words);
  // A bare digit in a cell is too easily that of a term or a count.
  const isQuoted = ({ isLabel, cell, text: words }: Item) =>
    !isLabel && (cell && /^\d$/.test(words) ? isSaid('entry') : isSaid(words) && stemsOf(words).every(isSaid));
  const scoreOf = (row: RowContent) =>
    Number(isSaid(row.label) || (row.label !== '' && moment.text.includes(` ${row.label}=`))) +
    1.5 * Math.min(itemsOf(row, isSaid).filter(isQuoted).length, 2);
  // A log or a stored value means most beside those of the other processes.
  const compared = cards.flatMap(({ id, rows }, lane) =>
    rows
      .filter(
        (row) =>
          (isSaid(id) || (moment.weight === 'harm' && lanes.includes(lane))) &&
          row.kind === 'cells' &&
          scoreOf(row) > 0,
      )
      .map(({ label }) => label),
  );
  const receivers =
    moment.event === undefined ? [] : sendsOf(run.trace, moment.event).map((send) => run.trace.to(send));
  return cards.map((card, lane) => {
    const isMain = card.id === moment.process;
    const isNamed = isMain || isSaid(card.id);
    const isLog = (row: RowContent) => row === card.rows[0] && scene.logs?.of.includes(card.id) === true;
    // The lane of a client already has its operations.
    const rows = card.rows.filter(
      (row) =>
        (lane < run.trace.serverCount || (isNamed && row.kind !== 'value')) &&
        !isLog(row) &&
        itemsOf(row, isSaid).length > 0 &&
        !EPOCH_LABELS.includes(row.label),
    );
    const takesPart = isNamed || lanes.includes(lane) || moment.event === undefined;
    const isCompared = (row: RowContent) =>
      row.kind === 'cells' && compared.includes(row.label) && (moment.weight === 'harm' || !receivers.includes(lane));
    const wanted = rows.filter((row) => isCompared(row) || (takesPart && scoreOf(row) >= (isNamed ? 1 : 1.5)));
    const isNew = (row: RowContent) => hasChanged(earlier.cards[lane]?.rows[card.rows.indexOf(row)] ?? row, row);
    if (wanted.length === 0 && isMain && lane < run.trace.serverCount && newRole(run, lane, moment) === '')
      return rowsThatFit(rows.filter(isNew).slice(0, 1), isSaid);
    wanted.sort((a, b) => scoreOf(b) - scoreOf(a));
    return rowsThatFit(wanted.slice(0, isMain ? 2 : 1), isSaid);
  });
}

/** The title of a role that a lane takes at the moment, if it leads or the sentence names it. Else empty. */
function newRole({ trace, protocol }: Simulation, lane: number, { at, text: sentence }: Moment): string {
  const step = trace.steps('role', firstFrom(trace, at), trace.countAt(at)).findLast((id) => trace.lane(id) === lane);
  if (step === undefined) return '';
  const role = String((trace.extra(step) as RoleDetail).role); // of a `role` step
  const tones = tonesOf(protocol);
  return hasBand(protocol) || tones.role(role) === 'leading' || quotes(sentence, tones.title(role))
    ? tones.title(role)
    : '';
}

/** The ribbon already says these. */
const EPOCH_LABELS = [strings.term, 'epoch', 'view', 'ballot'];
