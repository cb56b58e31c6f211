/** For `load.mjs`: `sample N` prints random gallery runs that open on a scene; `page RUN FOLDER` adds a real page to a built lab. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shuffle } from 'd3';
import { BLANK_SHEET } from '../../src/app/document/catalog/gallery-runs.ts';
import { present } from '../../src/core/base/assert.ts';
import { pageHtml, readPage } from '../../src/node/site/pages.ts';
import { protocols } from '../../src/protocols/catalog.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';

const [task, subject = '', folder = ''] = process.argv.slice(2);
if (task === 'sample') {
  const paths = protocols.flatMap((protocol) => {
    const titles = figureTitles(protocol);
    return protocol.gallery
      .filter(({ view, path }) => path !== BLANK_SHEET && isScene(protocol, view ?? titles[0]?.id ?? 'scene'))
      .map(({ path }) => `${protocol.id}/${path}`);
  });
  process.stdout.write(JSON.stringify(shuffle(paths).slice(0, Number(subject))));
} else {
  const template = readFileSync(join(folder, 'index.html'), 'utf8');
  const page = present(await readPage(`#/${subject}`), 'page');
  mkdirSync(join(folder, subject), { recursive: true });
  writeFileSync(join(folder, subject, 'index.html'), pageHtml(page, { template, base: 'http://localhost/' }));
}
