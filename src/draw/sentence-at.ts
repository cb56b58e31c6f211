/** Builds the sentence above a figure, with process names and coloured phrases. */

import * as strings from '#strings/workbench.ts';
import { timeText } from '../core/base/words.ts';
import type { World } from '../core/sim/world.ts';
import { hasBlueValue } from '../story/moments/labels.ts';
import type { Moment } from '../story/moments/moment.ts';
import { isOutdated } from '../story/moments/outdated.ts';
import { withNames } from '../story/names.ts';
import { originOf } from '../story/origin.ts';
import type { Color } from './colors.ts';
import { contentOf, type Run, sceneNamed } from './scene/input/content.ts';

export interface SentencePart {
  readonly text: string;
  /** undefined: plain text. */
  readonly color: Color | undefined;
  readonly isMuted?: boolean;
}

interface Sentence {
  readonly parts: readonly SentencePart[];
  /** The words that say when it was true. Empty if it tells no event. */
  readonly date: string;
  readonly age: 'present' | 'past' | 'outdated';
}

const PHRASES = [
  ['now', 'accent'],
  ['settled', 'role-leading'],
  ['fault', 'fault'],
] as const;

/** The author's sentence, else the figure's, else the moment's, else the protocol's summary. */
export function sentenceAt(run: Run, world: World, moment: Moment | undefined, figure?: string): Sentence {
  if (moment?.ownText !== undefined) return dated(run, world, moment, withEmphasis(moment.ownText));
  const content = sceneNamed(run.protocol, figure) && contentOf(run, world, figure);
  const own = figureSentence(run, moment, figure, content?.caption);
  if (own !== undefined) return { parts: [{ text: own, color: undefined }], date: '', age: 'present' };
  const named = content?.named ?? run;
  let parts: readonly SentencePart[] = [
    { text: withNames(named, moment?.text ?? run.protocol.summary), color: undefined },
  ];
  for (const [kind, color] of PHRASES) {
    const phrase = withNames(named, moment?.said.phrases[kind] ?? '');
    const home = parts.find((part) => phrase !== '' && part.color === undefined && part.text.includes(phrase));
    if (home === undefined) continue;
    const start = home.text.indexOf(phrase);
    const before = home.text.slice(0, start);
    const after = home.text.slice(start + phrase.length);
    parts = parts.toSpliced(
      parts.indexOf(home),
      1,
      { ...home, text: before },
      { text: phrase, color: color === 'accent' && hasBlueValue(run.scenario) ? 'ink' : color },
      { ...home, text: after },
    );
  }
  return dated(
    run,
    world,
    moment,
    parts.filter((part) => part.text !== ''),
  );
}

/** `*Words*` between stars are stressed, as in a lesson. The stars of `2*f*n` stay. */
function withEmphasis(sentence: string): readonly SentencePart[] {
  return sentence
    .split(/(?<!\w)\*\*?([^*\s](?:[^*]*[^*\s])?)\*\*?(?!\w)/)
    .map((text, index): SentencePart => ({ text, color: index % 2 === 1 ? 'accent' : undefined }))
    .filter(({ text }) => text !== '');
}

function dated(run: Run, world: World, moment: Moment | undefined, parts: readonly SentencePart[]): Sentence {
  if (moment?.event === undefined) return { parts, date: '', age: 'present' };
  const time = timeText(moment.at);
  const isLater = world.at > moment.at && timeText(world.at) !== time;
  const age = isOutdated(run, moment, world.at) ? 'outdated' : isLater ? 'past' : 'present';
  return { parts, date: strings.toldAt(time), age };
}

/** Moments are written for the main figure, so only its caption gives way to an outcome. Each gives way to a user's fault. */
export function figureSentence(
  run: Run,
  moment: Moment | undefined,
  figure: string | undefined,
  sceneCaption: string | undefined,
): string | undefined {
  const { scenario } = run;
  const { figures = [], scene } = run.protocol;
  const { gallery, ownFaults } = originOf(run);
  if (gallery !== undefined && moment?.faults?.some((index) => ownFaults.includes(index))) return undefined;
  const isResult = moment?.result !== undefined;
  if (figure === 'history')
    return !isResult && scenario.processes.includes(moment?.process ?? '') ? strings.historyCaption : undefined;
  const listed = figures.filter((one) => typeof one !== 'string').find(({ id }) => id === figure);
  const isMain = listed === undefined || (listed === figures[0] && (!scene || figures.includes('scene')));
  return listed?.caption?.(scenario) ?? (isMain && isResult ? undefined : sceneCaption);
}
