/** Scene colours, named after the page's CSS variables. */
import { own } from '../core/base/own.ts';
import type { ColorKey, SceneTone } from '../core/scene/scene.ts';

/** A colour that also has a `-soft` variant. */
export type Hue =
  | `role-${'following' | 'seeking' | 'leading'}`
  | `epoch-${0 | 1 | 2 | 3 | 4 | 5 | 6}`
  | 'blue'
  | 'accent'
  | 'fault'
  | 'red';

export type Color =
  | Hue
  | `${Hue}-soft`
  | 'surface'
  | 'ink'
  | 'muted'
  | 'changed'
  | 'line'
  | 'sunken'
  | `effect-${'better' | 'harm'}`
  | `cone-${'past' | 'future'}`
  | `run-${'old' | 'new'}`;

export const TONE_HUES: Readonly<Record<SceneTone, Hue>> = {
  following: 'role-following',
  seeking: 'role-seeking',
  leading: 'role-leading',
  neutral: 'epoch-0',
  fault: 'fault',
  now: 'accent',
};

const NAMED: Readonly<Partial<Record<string, Hue>>> = {
  ...TONE_HUES,
  red: 'red',
  orange: 'fault',
  yellow: 'role-seeking',
  green: 'role-leading',
  blue: 'blue',
  teal: 'epoch-2',
  pink: 'epoch-3',
  purple: 'epoch-1',
  grey: 'epoch-0',
  gray: 'epoch-0',
};

/** A value that is called "green" is not settled, nor is one that is called "yellow" an election. */
const VALUES: Readonly<Partial<Record<string, Hue>>> = { green: 'epoch-5', yellow: 'epoch-4' };

/** The colours of terms, sides and values. None of them is the colour of a state, and the first differ most. */
export const DATA_HUES = ['epoch-1', 'epoch-2', 'epoch-3', 'epoch-4', 'epoch-5', 'epoch-6'] as const;
export const CLEAREST_HUES: readonly Hue[] = DATA_HUES.slice(0, 3);

/** A key's usual colour. That of `S2` is that of term 2, and term 0 is grey. */
export function hueOf(key: ColorKey): Hue {
  const text = String(key);
  const named = own(NAMED, text.toLowerCase());
  if (named !== undefined) return named;
  const digits = /\d{0,9}$/.exec(text)?.[0] ?? '';
  if (digits !== '') return DATA_HUES[(Number(digits) - 1) % DATA_HUES.length] ?? 'epoch-0';
  let hash = 0;
  for (const character of text) hash = (hash * 31 + character.charCodeAt(0)) % 9973;
  return CLEAREST_HUES[hash % CLEAREST_HUES.length] ?? 'epoch-0';
}

/**
 * The colours of the keys of one picture, by the keys' texts. If two have the same usual colour, the later gets an unused
 * one, as long as there is any. `isValue`: a client writes this word.
 */
export function huesOf(keys: readonly ColorKey[], isValue: (word: string) => boolean = () => false): Hues {
  const texts = [...new Set(keys.map(String))].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const usual = (text: string) => (isValue(text) && own(VALUES, text)) || hueOf(text);
  const isNamed = (text: string) => own(NAMED, text.toLowerCase()) !== undefined;
  const hues = new Map(texts.map((text) => [text, usual(text)]));
  const spare = DATA_HUES.filter((hue) => ![...hues.values()].includes(hue));
  const taken = new Set(texts.filter(isNamed).map(usual));
  for (const text of texts.filter((one) => !isNamed(one))) {
    if (taken.has(usual(text))) hues.set(text, spare.shift() ?? usual(text));
    taken.add(usual(text));
  }
  return { of: (key) => hues.get(String(key)) ?? usual(String(key)), spare };
}

export interface Hues {
  of(key: ColorKey): Hue;
  /** The colours that no key has. */
  readonly spare: readonly Hue[];
}

/** Words about the value "red" are drawn red. undefined: they name no such value, or several. */
export function hueNamedIn(words: string): Hue | undefined {
  const [name, other] = new Set(words.match(/\b(?:red|green|blue|yellow|purple|pink)\b/g));
  return name === undefined || other !== undefined ? undefined : (own(VALUES, name) ?? hueOf(name));
}

export function soft(hue: Hue): Color {
  return `${hue}-soft`;
}
