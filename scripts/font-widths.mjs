// Measures the shipped Inter in a browser, for scenes: `node scripts/font-widths.mjs`. Needed after the font changes.
import { readFileSync, writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';

const font = readFileSync('node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2', 'base64');
const browser = await chromium.launch(JSON.parse(readFileSync('node_modules/.cache/lightcone/browser.json', 'utf8')));
const page = await browser.newPage();
const [regular, bold] = await page.evaluate(async (data) => {
  document.fonts.add(
    await new FontFace('Shipped', `url(data:font/woff2;base64,${data})`, { weight: '100 900' }).load(),
  );
  const context = document.createElement('canvas').getContext('2d');
  return [500, 650].map((weight) => {
    context.font = `${weight} 1000px Shipped`;
    return Array.from({ length: 95 }, (_, code) =>
      Math.ceil(context.measureText(String.fromCharCode(32 + code)).width),
    );
  });
}, font);
await browser.close();
writeFileSync(
  'src/draw/font-widths.ts',
  `/** Widths of the ASCII characters from the space on in Inter, in thousandths of an em. Made by scripts/font-widths.mjs. */

export const INTER_WIDTHS = {
  500: [${regular.join(', ')}],
  650: [${bold.join(', ')}],
} as const;
`,
);
