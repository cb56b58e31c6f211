/** Scene colours, named after the page's CSS variables. */
import { own } from '../core/base/own.ts';
import type { ColorKey, SceneTone } from '../core/scene/scene.ts';

/** A colour that also has a `-soft` variant. */
export type Hue =
  | `role-${'following' | 'seeking' | 'leading'}`
  | `epoch-${0 | 1 | 2 | 3 | 4 | 5 | 6 | 7}`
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
  yellow: 'epoch-2',
  green: 'epoch-3',
  blue: 'epoch-4',
  pink: 'epoch-5',
  purple: 'epoch-7',
  grey: 'epoch-0',
  gray: 'epoch-0',
};

const EPOCHS = ['epoch-0', 'epoch-1', 'epoch-2', 'epoch-3', 'epoch-4', 'epoch-5', 'epoch-6', 'epoch-7'] as const;
/** Colours for non-numeric keys: no greys, and ordered so that neighbours differ most. */
const TEXT_KEY_HUES = ['epoch-4', 'epoch-2', 'epoch-3', 'epoch-7', 'epoch-6', 'epoch-5'] as const;

/** Keys that differ in their last number only, as `S1` and `S2` do, get different colours. */
export function hueOf(key: ColorKey): Hue {
  const text = String(key);
  const named = own(NAMED, text.toLowerCase());
  if (named !== undefined) return named;
  const digits = /\d{0,9}$/.exec(text)?.[0] ?? '';
  if (digits === text) return EPOCHS[Number(digits) % EPOCHS.length] ?? 'epoch-0';
  let hash = 0;
  for (const character of text.slice(0, text.length - digits.length))
    hash = (hash * 31 + character.charCodeAt(0)) % 9973;
  return TEXT_KEY_HUES[(hash + Number(digits)) % TEXT_KEY_HUES.length] ?? 'epoch-0';
}

/** Words about the value "red" are drawn red. undefined: they name no such value, or several. */
export function hueNamedIn(words: string): Hue | undefined {
  const [name, other] = new Set(words.match(/\b(?:red|green|blue|yellow|purple|pink)\b/g));
  return name === undefined || other !== undefined ? undefined : hueOf(name);
}

export function soft(hue: Hue): Color {
  return `${hue}-soft`;
}
