/** Chooses the rows of each card that a moment's sentence speaks of. */

import * as strings from '#strings/timeline-labels.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { RoleDetail } from '../../../core/sim/protocol/runtime.ts';
import { sendsOf } from '../../../story/find-messages.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { type CardContent, type Content, hasChanged, type RowContent } from '../../scene/input/content.ts';
import { hasBand } from '../lanes/epochs.ts';
import { firstFrom } from '../messages/endings.ts';
import { tonesOf } from '../tones.ts';
import { mentions, quotes, stemsOf } from './mentions.ts';
import { type Item, itemsOf, rowsThatFit } from './value-items.ts';

/** The ribbon already says these. */
const EPOCH_LABELS = [strings.term, 'epoch', 'view', 'ballot'];
/** A row scores if the sentence has its label, and for each value that the sentence quotes. */
const LABEL_SCORE = 1;
const VALUE_SCORE = 1.5;
const MAX_SCORED_VALUES = 2;
/** The moment's own process shows this many rows, and the others one. */
const MAX_MAIN_ROWS = 2;

interface MomentCards {
  readonly run: Simulation;
  readonly moment: Moment;
  /** The scene at the moment, and just before it. */
  readonly content: Content;
  readonly earlier: Content;
  /** The lanes that take part in the moment. */
  readonly lanes: readonly number[];
}

export interface ToldCards extends MomentCards {
  /** Whether the sentence mentions these words. */
  isSaid(words: string): boolean;
}

/** For each lane, the most important row first. */
export function chosenRows(cards: MomentCards): readonly (readonly RowContent[])[] {
  const { run, moment, content } = cards;
  // Of `x=first`, a cell may have only the word.
  const said = [moment.text, ...(moment.text.match(/=\p{L}+/gu) ?? [])].join(' ');
  const told = { ...cards, isSaid: (words: string) => mentions(said, words) };
  const compared = comparedLabels(told);
  const sends = moment.event === undefined || moment.weight === 'harm' ? [] : sendsOf(run.trace, moment.event);
  const receivers = sends.map((send) => run.trace.to(send));
  return content.cards.map((card, lane) =>
    rowsThatFit(rowsOfCard(told, card, { lane, compared: receivers.includes(lane) ? [] : compared }), told.isSaid),
  );
}

/** The labels of rows to show on all lanes. A log or a stored value means most beside those of the other processes. */
function comparedLabels(told: ToldCards): readonly string[] {
  const { content, moment, lanes, isSaid } = told;
  return content.cards
    .filter(({ id }, lane) => isSaid(id) || (moment.weight === 'harm' && lanes.includes(lane)))
    .flatMap(({ rows }) => rows)
    .filter((row) => row.kind === 'cells' && scoreOf(told, row) > 0)
    .map(({ label }) => label);
}

function rowsOfCard(
  told: ToldCards,
  card: CardContent,
  { lane, compared }: { readonly lane: number; readonly compared: readonly string[] },
): readonly RowContent[] {
  const { run, moment, earlier } = told;
  const rows = eligibleRows(told, card, lane);
  const least = leastScore(told, card, lane);
  const wanted = rows
    .filter((row) => (row.kind === 'cells' && compared.includes(row.label)) || (least && scoreOf(told, row) >= least))
    .sort((a, b) => scoreOf(told, b) - scoreOf(told, a));
  if (card.id !== moment.process) return wanted.slice(0, 1);
  if (wanted.length > 0) return wanted.slice(0, MAX_MAIN_ROWS);
  // A server with nothing else to show has the first row that the moment has changed.
  if (lane >= run.trace.serverCount || newRole(run, lane, moment) !== '') return [];
  return rows.filter((row) => hasChanged(earlier.cards[lane]?.rows[card.rows.indexOf(row)] ?? row, row)).slice(0, 1);
}

/** Leaves out what the lane shows in another way: its log, its epoch, and a client's operations. */
function eligibleRows(told: ToldCards, card: CardContent, lane: number): readonly RowContent[] {
  const isServer = lane < told.run.trace.serverCount;
  const hasLog = told.content.scene.logs?.of.includes(card.id);
  return card.rows
    .slice(hasLog ? 1 : 0)
    .filter((row) => isServer || (row.kind !== 'value' && namesProcess(told, card)))
    .filter((row) => itemsOf(row, told.isSaid).length > 0 && !EPOCH_LABELS.includes(row.label));
}

/** undefined: the process takes no part, so no score is enough. */
function leastScore(told: ToldCards, card: CardContent, lane: number): number | undefined {
  if (namesProcess(told, card)) return LABEL_SCORE;
  return told.lanes.includes(lane) || told.moment.event === undefined ? VALUE_SCORE : undefined;
}

export function namesProcess({ moment, isSaid }: ToldCards, { id }: CardContent): boolean {
  return id === moment.process || isSaid(id);
}

function scoreOf(told: ToldCards, row: RowContent): number {
  const hasLabel = told.isSaid(row.label) || (row.label !== '' && told.moment.text.includes(` ${row.label}=`));
  const quoted = itemsOf(row, told.isSaid).filter((item) => isQuoted(told, item));
  return (hasLabel ? LABEL_SCORE : 0) + VALUE_SCORE * Math.min(quoted.length, MAX_SCORED_VALUES);
}

function isQuoted({ isSaid }: ToldCards, { isLabel, cell, text }: Item): boolean {
  if (isLabel) return false;
  // A bare digit in a cell is too easily that of a term or a count.
  if (cell && /^\d$/.test(text)) return isSaid('entry');
  return isSaid(text) && stemsOf(text).every(isSaid);
}

/** The title of a role that a lane takes at the moment, if it leads or the sentence names it. Else empty. */
export function newRole({ trace, protocol }: Simulation, lane: number, { at, text: sentence }: Moment): string {
  const step = trace.steps('role', firstFrom(trace, at), trace.countAt(at)).findLast((id) => trace.lane(id) === lane);
  if (step === undefined) return '';
  const role = String((trace.extra(step) as RoleDetail).role); // of a `role` step
  const tones = tonesOf(protocol);
  return hasBand(protocol) || tones.role(role) === 'leading' || quotes(sentence, tones.title(role))
    ? tones.title(role)
    : '';
}
