/** The plots of the topics' pages: scenarios with `plot` and `vary` lines, in each protocol's folder `plots`. */

import type { Scenario } from '../core/model/scenario.ts';
import { VERSION } from '../core/scenario/json/json-schema.ts';
import { encodeScenario } from '../core/scenario/link/link-parts.ts';
import { withView } from '../core/scenario/link/link-view.ts';
import { literal } from '../core/scenario/query/query-words.ts';
import { parseExactText } from '../core/scenario/text/exact-text.ts';
import { printText } from '../core/scenario/text/print.ts';
import { PLOT_FIGURE } from '../story/map/map-figure.ts';
import type { Subject } from '../story/plot/settings.ts';
import { loaded } from './loading.ts';

export interface ReadyPlot {
  /** The file's name, which is unique in the lab. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
  /** Opens it in the workbench. */
  readonly address: string;
  /** The protocols whose topics show it. */
  readonly topics: readonly string[];
  /** See `Plot.published`. */
  readonly published: readonly (number | undefined)[];
}

const FILES: Readonly<Record<string, string>> = import.meta.glob('./*/plots/*.scenario', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const readyPlots: readonly ReadyPlot[] = Object.entries(FILES).map(([file, text]) => {
  const words = (key: string) => new RegExp(`^# ${key}: (.*)`, 'm').exec(text)?.[1]?.trim().split(/ +/) ?? [];
  return {
    id: file.replace(/.*\/|\.scenario$/g, ''),
    title: /^title "(.*)"/m.exec(text)?.[1] ?? '',
    text,
    address: withView(`#v${VERSION}/${encodeScenario(text.replace(/^#.*\n/gm, '').trim(), undefined, false)}`, {
      view: PLOT_FIGURE,
    }),
    topics: words('topics'),
    published: words('published').map((word) => literal(word).number),
  };
});

/** Published values belong to the very runs and measure of a ready plot, so any other edit than more seeds removes them. */
export function publishedFor({ scenario, protocol }: Subject): ReadyPlot['published'] | undefined {
  const ready = readyPlots.find(({ title }) => title === scenario.title);
  const original = ready && parseExactText(ready.text, loaded);
  const textOf = (one: Scenario) => printText({ ...one, seed: 0, plot: { ...one.plot, seeds: 1 } }, protocol);
  return original?.ok && textOf(original.value) === textOf(scenario) ? ready?.published : undefined;
}
