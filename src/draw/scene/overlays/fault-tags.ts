/** Names each fault that bears on the sentence, unless the picture's own form has done so. */

import * as strings from '#strings/scene.ts';
import { lengthText } from '../../../core/base/words.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { describeFault, isAction } from '../../../story/faults/fault-label.ts';
import type { BearingFault } from '../../../story/moments/bearing-faults.ts';
import { markOf } from '../../../story/moments/fault-messages.ts';
import { isOutdated } from '../../../story/moments/outdated.ts';
import { withNames } from '../../../story/names.ts';
import { originOf } from '../../../story/origin.ts';
import { promptTitles } from '../../../story/prompt-titles.ts';
import { hasWords, type Shape } from '../../shapes.ts';
import { type CardContent, FAULT_WORDS } from '../input/content.ts';
import { sideLetter } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';
import type { Tag } from './tag.ts';
import { healedPairs, isAmong } from './with-links.ts';

type OfProcess = Extract<Fault, { readonly process: string }>;

export function faultTags(picture: Picture, input: SceneInput): readonly Tag[] {
  const { run, world, moment, about, content } = input;
  const isCurrent = about.faults.length > 0 && moment !== undefined && !isOutdated(run, moment, world.at);
  const faults = isCurrent && !input.isFilmed ? about.faults.filter((one) => isWorthATag(one, input)) : [];
  if (faults.length === 0 && picture.sides === undefined) return [];
  const written = writtenIn(picture);
  const tags = faults.flatMap((one) => {
    const { fault } = one;
    if (!('process' in fault)) return networkTag(one, picture, written, input) ?? [];
    const card = content.cards.find(({ id }) => id === fault.process);
    return (card && processTag({ ...one, fault }, card, picture, input)) ?? [];
  });
  const isTold = faults.some(({ fault, phase }) => fault.kind === 'partition' && phase === 'begins');
  const all = [...sidesTag(picture, isTold), ...tags];
  return [...new Map(all.map((tag) => [`${tag.of?.id} ${tag.wordings[0]?.words}`, tag])).values()].slice(0, MAX_TAGS);
}

/** A search can put dozens of faults into one instant. */
const MAX_TAGS = 5;

/** A prepared fault that lasts is the setting of its run. One that is over matters only to a harm. */
function isWorthATag({ index, fault, phase }: BearingFault, { run, moment, about }: SceneInput): boolean {
  if (isAction(fault, promptTitles(run.protocol, run.scenario))) return false;
  const isOwn = originOf(run).ownFaults.includes(index);
  const isHarm = moment?.weight === 'harm' || moment?.result === 'broken';
  if (fault.kind === 'wipe') return phase === 'begins' || isHarm;
  // A lost disk says more than the restart that comes with it.
  const isRestart = fault.kind === 'restart' || (fault.kind === 'crash' && (phase === 'ends' || phase === 'over'));
  const isWiped = (id: string) =>
    about.faults.some(
      (one) => one.fault.kind === 'wipe' && one.fault.process === id && (one.phase === 'begins' || isHarm),
    );
  if (isRestart && isWiped(fault.process)) return false;
  if (phase === 'begins') return isOwn || (fault.kind !== 'trigger' && moment?.at !== 0);
  return phase === 'ends' || (isOwn && (phase === 'lasts' || isHarm));
}

function writtenIn({ labels, links, focus }: Picture): readonly Shape[] {
  return [...labels, ...links.flatMap(({ label }) => label), ...focus.flatMap(({ shapes }) => shapes)];
}

/** In a few words, with the names of the picture. */
export function labelOf(fault: Fault, { run, content }: SceneInput): string {
  return withNames(content.named, describeFault(fault, run.protocol));
}

function processTag(
  { fault, phase }: BearingFault & { readonly fault: OfProcess },
  of: CardContent,
  picture: Picture,
  input: SceneInput,
): Tag | undefined {
  const words = phase === 'ends' ? wordsAtEnd(fault, of, input) : wordsOfFault(fault, phase, of);
  if (words === undefined || (words === strings.hasRestarted && !picture.showsState)) return undefined;
  const card = picture.cards.find(({ content }) => content.id === of.id);
  // Lanes and charts write a fault at its time, and not at the process's name.
  const written = picture.showsState ? [] : picture.labels;
  const own = [...(card?.shapes ?? []), ...(card?.textBlock ?? []), ...written];
  if (hasWords(own, words) || hasWords(written, labelOf(fault, input))) return undefined;
  const emphasis = phase === 'begins' || phase === 'ends' ? 'strong' : 'plain';
  return {
    of,
    hue: phase === 'ends' ? 'epoch-0' : 'fault',
    wordings: [{ words }],
    emphasis,
    isOptional: phase === 'over' && fault.kind !== 'wipe',
  };
}

/** undefined: the process shows it in another way, as it does a wrong clock and a liar's role. */
function wordsOfFault(fault: OfProcess, phase: BearingFault['phase'], card: CardContent): string | undefined {
  switch (fault.kind) {
    case 'crash':
    case 'pause':
      return phase === 'over' ? (card.fault ? undefined : strings.hasRestarted) : card.fault && FAULT_WORDS[card.fault];
    case 'isolate':
      return phase === 'begins' || card.fault === 'cutOff' ? strings.cutOff : undefined;
    case 'restart':
      return card.fault ? undefined : phase === 'over' ? strings.hasRestarted : strings.restarted;
    case 'wipe':
      return strings.lostDisk;
    case 'slow':
      return strings.slowBy(lengthText(fault.by));
    case 'snooze':
      return strings.timersWait;
    case 'trigger':
      return strings.firesEarly;
    default:
      return undefined;
  }
}

/** undefined: another fault still holds the process. */
function wordsAtEnd(fault: OfProcess, card: CardContent, input: SceneInput): string | undefined {
  if (fault.kind === 'isolate')
    return healedPairs(input).length > 0 && card.fault !== 'cutOff' ? strings.connectedAgain : undefined;
  if (card.fault === 'crashed' || card.fault === 'paused') return undefined;
  return fault.kind === 'crash' ? strings.restarted : fault.kind === 'pause' ? strings.resumes : strings.backToNormal;
}

/** Where no wall fits, the processes have the letters of their sides, and this says what the letters mean. */
function sidesTag({ sides }: Picture, isTold: boolean): readonly Tag[] {
  if (sides === undefined) return [];
  const words = strings.markedMessage(
    strings.partition,
    sides.map((_, side) => strings.side(sideLetter(side))).join(' | '),
  );
  return [
    {
      of: undefined,
      hue: 'fault',
      wordings: [{ words }, { words: strings.partition }],
      emphasis: isTold ? 'strong' : 'plain',
    },
  ];
}

function networkTag(
  { fault, phase }: BearingFault,
  picture: Picture,
  written: readonly Shape[],
  input: SceneInput,
): Tag | undefined {
  if (phase === 'ends') return hasWords(written, strings.worksAgain) ? undefined : healingTag(fault, picture, input);
  const names = namesOf(fault);
  if (names[0] === undefined || (fault.kind === 'partition' && picture.sides !== undefined)) return undefined;
  const label = labelOf(fault, input);
  if ([label, ...names].some((words) => hasWords(written, words))) return undefined;
  const wordings = [{ words: label }, { words: names[0] }];
  return { of: undefined, hue: 'fault', wordings, emphasis: phase === 'begins' ? 'strong' : 'plain' };
}

/** The words by which a form names a fault of the network. Moves by hand have none. */
function namesOf(fault: Fault): readonly string[] {
  if (fault.kind === 'partition') return [strings.partition];
  if (fault.kind === 'cut') return [strings.cut, strings.cutOneWay];
  if (fault.kind === 'degrade') return [strings.changed, strings.slow, strings.lossy];
  return fault.kind === 'drop' ? [strings.lost] : [markOf(fault) ?? []].flat();
}

function healingTag(fault: Fault, { links }: Picture, input: SceneInput): Tag | undefined {
  const healed = healedPairs(input, fault);
  if (healed.length === 0) return undefined;
  const along = links.filter((link) => link.isSeen && isAmong(healed, link)).map(({ track }) => track);
  const isWhole = fault.kind === 'partition' && !input.world.links.some(({ cut }) => cut);
  const [first] = healed;
  const ends = withNames(input.content.named, `${first?.from} – ${first?.to}`);
  const isPlaced = along.length > 0 || healed.length > 2;
  const words = isWhole
    ? strings.healed
    : isPlaced
      ? strings.worksAgain
      : strings.markedMessage(strings.worksAgain, ends);
  return { of: undefined, along, hue: 'role-leading', wordings: [{ words }], emphasis: 'strong' };
}
