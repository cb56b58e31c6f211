/**
 * Stills of scenes on one sheet, to look at: `npm run -s stills -- dns/walk@232 dns/negative --size phone --out FILE.png`.
 * A run is a path of the gallery or a file, then perhaps `:FIGURE`, then perhaps times in ms after `@`. Without times its
 * key moment is drawn, or with `--moments all` every moment. `--size` takes a list of names or of WIDTHxHEIGHT.
 */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { atOnce } from '../src/core/base/at-once.ts';
import { runToEnd } from '../src/core/sim/engine/simulation.ts';
import { survey } from '../src/draw/scene/forms.ts';
import { figureSvg } from '../src/media/picture-file.ts';
import { loadScenario } from '../src/node/cli/load.ts';
import { figureTitles } from '../src/protocols/figure-titles.ts';
import { keyMoment, moments } from '../src/story/moments/moments.ts';
import { SIZES } from '../tests/support/scenes.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    size: { type: 'string', default: 'laptop' },
    theme: { type: 'string', default: 'light' },
    moments: { type: 'string', default: 'key' },
    bare: { type: 'boolean', default: false },
    out: { type: 'string', default: 'stills.png' },
  },
});
const sizes = values.size.split(',').map((name) => {
  const [width = 0, height = 0] = name.split('x').map(Number);
  return new Map(Object.entries(SIZES)).get(name) ?? { width, height };
});
const theme = values.theme === 'dark' ? 'dark' : 'light';

const figures: string[] = [];
for (const argument of positionals) {
  const [named = '', times] = argument.split('@');
  const [run = '', view] = named.split(':');
  const { scenario, protocol } = await loadScenario([run.includes('.') ? run : `#/${run}`]);
  const simulation = runToEnd(scenario, protocol);
  const figure =
    view ??
    protocol.gallery.find(({ path }) => run === `${protocol.id}/${path}`)?.view ??
    figureTitles(protocol)[0]?.id;
  const room = atOnce(survey(simulation, figure));
  const told = values.moments === 'all' ? moments(simulation) : [atOnce(keyMoment(simulation))];
  for (const at of times?.split(',').map((ms) => Math.round(Number(ms) * 1000)) ?? told.map((one) => one?.at ?? 0))
    for (const size of sizes) {
      const options = { figure, size, theme, room, hasCaption: !values.bare } as const;
      const svg = figureSvg(simulation, at, options);
      figures.push(`<figure>${svg}<figcaption>${values.bare ? '' : `${named}@${at / 1000}`}</figcaption></figure>`);
    }
}

const face = (family: string, name: string) => {
  const font = readFileSync(
    `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`,
    'base64',
  );
  return `@font-face { font-family: "${family}"; font-weight: 100 900; src: url(data:font/woff2;base64,${font}) }`;
};
const widths = sizes.reduce((sum, { width }) => sum + width + 8, 0);
const width = Math.min(2100, widths * Math.min(figures.length / sizes.length, Math.max(1, Math.floor(2100 / widths))));
// Required at run time, so that the bundler does not include Playwright.
const { chromium }: typeof import('@playwright/test') = createRequire(resolve('package.json'))('@playwright/test');
const browser = await chromium.launch(JSON.parse(readFileSync('node_modules/.cache/lightcone/browser.json', 'utf8')));
const page = await browser.newPage({ viewport: { width, height: 100 } });
await page.setContent(`<style>
  ${face('Inter Variable', 'inter')} ${face('JetBrains Mono Variable', 'jetbrains-mono')}
  body { display: flex; flex-wrap: wrap; margin: 0; background: #999; font: 12px monospace }
  figure { margin: 4px } svg { display: block }
</style>${figures.join('')}`);
await page.evaluate('document.fonts.ready');
await page.screenshot({ path: values.out, fullPage: true });
await browser.close();
console.log(values.out);
