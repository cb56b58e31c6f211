/** Decides what stands beside a process, because it matters now and the process's box does not show it. */

import * as queues from '#strings/queues.ts';
import * as strings from '#strings/scene.ts';
import { own } from '../../../core/base/own.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { DEFAULT_QUEUE } from '../../../core/sim/engine/service.ts';
import type { Hue } from '../../colors.ts';
import { CLEAREST_HUES } from '../../colors.ts';
import { hasWords } from '../../shapes.ts';
import type { DrawnCard } from '../elements/card.ts';
import { emphasisOf } from '../elements/emphasis.ts';
import { isSlide, namedIn } from '../elements/presence.ts';
import type { Content } from '../input/content.ts';
import { type CardContent, FAULT_WORDS, hasChanged, NOTHING, type RowContent } from '../input/content.ts';
import { sideLetter } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { isPartitionTold, isPausedOnMoment } from '../input/scene-input.ts';
import { singleText } from '../layout/row-size.ts';
import type { Picture } from '../picture.ts';
import { faultTags, labelOf } from './fault-tags.ts';
import type { Tag } from './tag.ts';

/** A queue has a bar for each message, up to this many. */
const MAX_BARS = 8;

/** A side has a colour that nothing else in the picture has. Grey differs more from the clearest than the others do. */
export function sideHue({ hues: { spare } }: Content, side: number): Hue {
  const clear = spare.filter((hue) => CLEAREST_HUES.includes(hue));
  return [...clear, 'epoch-0' as const, ...spare.slice(clear.length)][side] ?? 'role-seeking';
}

/** The most important come first. */
export function tagsOf(picture: Picture, input: SceneInput): readonly Tag[] {
  const { cards, sides = [], between = [], showsState } = picture;
  const named = showsState && !input.hidesNotes && isSlide(input) ? namedIn(input) : [];
  const shown = cards.filter(({ presence = 'full' }) => presence === 'full').map(({ content }) => content);
  const all = [
    ...faultTags(picture, input),
    ...cards.flatMap(({ content }) => sideTag(content, sides, input) ?? []),
    ...input.content.cards.flatMap((card) => queueTag(card, input) ?? []),
    ...cards.flatMap((card) => (showsState && nameTag(card, input)) || []),
    ...cards.flatMap((card) => clockTag(card, picture, input) ?? []),
    ...(showsState ? cards : []).flatMap((card) => (named.includes(card.content.id) ? [] : valueTags(card, input))),
    ...(showsState ? cards : []).flatMap((card) => leftOutTags(card, named.includes(card.content.id), input)),
    ...undrawnTag(named, picture, input),
    ...shown.filter(({ id }) => between.includes(id)).map(betweenTag),
  ];
  return all.filter((tag) => all.find((one) => saysTheSame(one, tag)) === tag);
}

function saysTheSame(one: Tag, other: Tag): boolean {
  return one.of?.id === other.of?.id && one.wordings[0]?.words === other.wordings[0]?.words;
}

function sideTag(of: CardContent, sides: Tiers, input: SceneInput): Tag | undefined {
  const side = sides.findIndex((ids) => ids.includes(of.id));
  if (side < 0) return undefined;
  const letter = sideLetter(side);
  return {
    of,
    hue: sideHue(input.content, side),
    wordings: [{ words: strings.side(letter) }, { words: letter }],
    emphasis: isPartitionTold(input) ? 'strong' : 'plain',
  };
}

/** A small picture has no room for every client. */
function undrawnTag(named: readonly string[], { cards }: Picture, { content, only }: SceneInput): readonly Tag[] {
  const isDrawn = (id: string) => cards.some((card) => card.content.id === id);
  const names = content.cards.filter(({ id }) => named.includes(id) && !isDrawn(id)).map(({ name }) => name);
  const wordings = [{ words: `${strings.notDrawn} ${names.join(', ')}` }];
  return names.length > 0 && only === undefined ? [{ of: undefined, hue: 'epoch-0', wordings, emphasis: 'quiet' }] : [];
}

/** Its place would suggest that it is on one side. */
function betweenTag(of: CardContent): Tag {
  return { of, hue: 'epoch-0', wordings: [{ words: strings.reachesAllSides }], isOptional: true };
}

function queueTag(of: CardContent, { run }: SceneInput): Tag | undefined {
  const { queued } = of;
  if (queued === undefined) return undefined;
  const isFull = queued >= (run.scenario.model.queue ?? DEFAULT_QUEUE);
  const words = (isFull ? queues.fullQueue : queues.queue)(queued);
  const wordings = [
    { words, bars: Math.min(queued, MAX_BARS) },
    { words },
    { words: String(queued), bars: Math.min(queued, 3) },
  ];
  return { of, hue: isFull ? 'fault' : 'role-seeking', wordings };
}

/** For a name that the scenario gives. */
function nameTag(card: DrawnCard, { run }: SceneInput): Tag | undefined {
  const { content: of } = card;
  if (own(run.scenario.names ?? {}, of.id) === undefined || shows(card, of.name)) return undefined;
  return { of, hue: 'epoch-0', wordings: [{ words: of.name }], isOptional: true };
}

function shows({ shapes, textBlock = [] }: DrawnCard, words: string): boolean {
  return hasWords([...shapes, ...textBlock], words);
}

/** A scene may have a row or a role of its own for the clock, and a chart marks the change on its axis. */
function clockTag(card: DrawnCard, picture: Picture, input: SceneInput): Tag | undefined {
  const { content: of, rows } = card;
  if (of.clock === undefined || rows.some(({ row }) => of.rows[row]?.label === strings.clock)) return undefined;
  const words = `${strings.clock} ${of.clock}`;
  if (shows(card, words) || (of.role.includes(strings.clock) && shows(card, of.role))) return undefined;
  const isClock = (fault: Fault): boolean =>
    (fault.kind === 'skew' || fault.kind === 'drift') && fault.process === of.id;
  if (input.run.scenario.faults.some((one) => isClock(one) && hasWords(picture.labels, labelOf(one, input))))
    return undefined;
  const isTold =
    isPausedOnMoment(input) && input.about.faults.some(({ fault, phase }) => phase === 'begins' && isClock(fault));
  const emphasis = isTold && input.world.at > 0 ? 'strong' : emphasisOf(of, input) === 'quiet' ? 'quiet' : 'plain';
  return { of, hue: 'fault', wordings: isTold ? [{ words }] : [{ words }, { words: of.clock }], emphasis };
}

/** A sentence may give a value of the acting process without naming it. It is told if the card has no room for its row. */
function valueTags({ content: of, rows }: DrawnCard, input: SceneInput): readonly Tag[] {
  if (of.id !== input.moment?.process || input.hidesNotes || !isSlide(input)) return [];
  return of.rows
    .filter(
      (row, index) => !rows.some((one) => one.row === index) && input.about.values.includes(singleText(row) ?? ''),
    )
    .map(rowWords)
    .filter((words) => words !== '')
    .map((words) => ({ of, hue: of.hue, wordings: [{ words }], isOptional: true }));
}

/** A fault is always told, and so is the role of a process that is cut off. A role, a note and changed rows are told of a process that the sentence names. */
function leftOutTags(card: DrawnCard, isNamed: boolean, { before }: SceneInput): readonly Tag[] {
  const { content: of, rows } = card;
  if (!isNamed && of.fault === undefined) return [];
  const old = before?.cards.find(({ id }) => id === of.id);
  const changed = of.rows.filter(
    (row, index) => !rows.some((one) => one.row === index) && hasChanged(old?.rows[index] ?? row, row),
  );
  const status = of.fault ? FAULT_WORDS[of.fault] : old?.role === of.role ? '' : of.role;
  const role = of.fault === 'cutOff' ? of.role : '';
  const hueOf = (words: string) => (of.fault && words !== role ? 'fault' : of.hue);
  return [status, role, ...(isNamed ? [of.note, ...changed.map(rowWords)] : [])]
    .filter((words) => !shows(card, words))
    .map((words) => ({ of, hue: hueOf(words), wordings: [{ words }], isOptional: true }));
}

/** Empty for a row that a few plain words cannot tell. */
function rowWords(row: RowContent): string {
  const isPlain = row.kind !== 'cells' || row.cells.every(({ style }) => style !== 'struck' && style !== 'dashed');
  const value = row.kind === 'count' ? strings.countOf(row.count, row.of) : singleText(row);
  return isPlain && value && value !== NOTHING ? `${row.label} ${value}`.trim() : '';
}
