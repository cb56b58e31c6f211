/** The values of the page's colour variables, for exported pictures. A test compares them with `app/base/styles/tokens.css`. */

import type { Color } from './colors.ts';
import type { Theme } from './shapes.ts';

export type Shade = 'light' | 'dark';

export const PALETTE: Readonly<Record<Color, readonly [light: string, dark: string]>> = {
  line: ['#e4e1da', '#272e38'],
  sunken: ['#f3f1ec', '#11151b'],
  accent: ['#2b59d9', '#7ea2ff'],
  'accent-soft': ['#e6ecfc', '#1d2840'],
  'run-old': ['#4a545f', '#b9c2ce'],
  'run-new': ['#6b4fd8', '#b4a2ff'],
  'cone-past': ['#0072b2', '#5ab4ee'],
  'cone-future': ['#a8487f', '#e08dbd'],
  surface: ['#ffffff', '#161a21'],
  ink: ['#1c2127', '#e9ecf1'],
  muted: ['#57616d', '#9aa5b4'],
  changed: ['#fff5cc', '#332e14'],
  'role-following': ['#5c6a7e', '#8c9bb0'],
  'role-following-soft': ['#e8ebf0', '#222934'],
  'role-seeking': ['#9a5f00', '#f0b03f'],
  'role-seeking-soft': ['#fcefd4', '#3a2d12'],
  'role-leading': ['#08734f', '#3ccb9d'],
  'role-leading-soft': ['#cfeee2', '#12352b'],
  fault: ['#b54708', '#ff8a4c'],
  'fault-soft': ['#fbe9dd', '#33221a'],
  red: ['#c81e2b', '#ff7b7b'],
  'red-soft': ['#fde7e7', '#3d1e21'],
  'effect-better': ['#8fd6ba', '#1a634c'],
  'effect-harm': ['#ecbc68', '#7a5711'],
  'epoch-0': ['#5c6a7e', '#9aa5b4'],
  'epoch-0-soft': ['#eceef2', '#222934'],
  'epoch-1': ['#7b3fb0', '#cfa3f5'],
  'epoch-1-soft': ['#f0e6f9', '#322443'],
  'epoch-2': ['#006c8c', '#4fd0ee'],
  'epoch-2-soft': ['#d5eff7', '#10333d'],
  'epoch-3': ['#ad267b', '#f58fcb'],
  'epoch-3-soft': ['#fbe4f1', '#3d2033'],
  'epoch-4': ['#756300', '#e0cb4f'],
  'epoch-4-soft': ['#f7f0c6', '#34300f'],
  'epoch-5': ['#447000', '#a3dc5a'],
  'epoch-5-soft': ['#e4f3cb', '#24350f'],
  'epoch-6': ['#6d4c41', '#cdaa96'],
  'epoch-6-soft': ['#eee3dd', '#352922'],
  blue: ['#2b59d9', '#7ea2ff'],
  'blue-soft': ['#dde6fc', '#1d2840'],
};

/** CSS colours by the names of the tokens. */
export function colorsOf(shade: Shade): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(PALETTE).map(([name, [light, dark]]) => [name, shade === 'light' ? light : dark]),
  );
}

export const FAMILIES = {
  words: "'Inter Variable', Inter, Helvetica, Arial, sans-serif",
  values: "'JetBrains Mono Variable', 'JetBrains Mono', Menlo, Consolas, monospace",
};

/** Colours and fonts as values. */
export function fileTheme(shade: Shade): Theme {
  return { color: (name) => PALETTE[name][shade === 'light' ? 0 : 1], family: (name) => FAMILIES[name] };
}
