/**
 * Makes the first load a small entry and one large file, `lab`, which are fetched together. The player and the workbench
 * are one file each (docs/dev/adr/responsiveness.md).
 */

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { assert } from '../src/core/base/assert.ts';

/** As a file's first line, it lets Chromium compile the file on another thread, and not each function at its first call. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';
/** The promise of a try, which only tests read. */
const LINES_FOR_LAWS = /^# {2,}(?:check|told): .*\r?\n/gm;
/** Left to itself, the bundler would give each of the small modules a file of its own, or put it into the player's. */
const IN_LAB = [
  'app/shell/main.tsx',
  // For the front page's timeline.
  'core/base/pieces.ts',
  'story/leading-role.ts',
  'draw/timeline/fault-kinds.ts',
  'draw/timeline/fault-label.ts',
  // For the front page's Raft, and for many other protocols.
  'core/sim/define.ts',
  'core/base/persistent-map.ts',
  'core/check/luck.ts',
  'core/check/timely.ts',
  ...['has-wipe', 'leader', 'outages', 'past-events', 'retries'].map((name) => `protocols/common/${name}.ts`),
];

export function firstLoad(): Plugin {
  // As an input, the lab keeps its styles in the order in which it imports them.
  const input = { index: 'index.html', lab: 'src/app/shell/main.tsx' };
  // A group includes all that its modules import.
  const groups = [
    // Open pages, also those of earlier releases, look for this name to tell that there is a new version.
    { name: 'index', test: /src[\\/]app[\\/]shell[\\/]entry\.ts/, priority: 5 },
    {
      name: 'lab',
      test: (id: string) => IN_LAB.some((file) => normalizePath(id).endsWith(`src/${file}`)),
      priority: 4,
    },
    // The front page's timeline needs it too, and must not get it with the pages.
    { name: 'd3-array', test: /node_modules[\\/]d3-array/, priority: 4 },
    { name: 'pages', test: /src[\\/]app[\\/]shell[\\/]pages\.tsx/, priority: 3 },
    // With the repairs of a scenario's text, which many pages need without the player.
    { name: 'read-link', test: /scenario[\\/]read-link\.ts/, priority: 2 },
    { name: 'player', test: /src[\\/]app[\\/]player[\\/]frame[\\/]player\.tsx/, priority: 1 },
    { name: 'workbench', test: /src[\\/]app[\\/]pages[\\/]workbench[\\/]workbench\.tsx/ },
    // Protocols that are built on Raft need neither its claims nor its story.
    { name: 'raft-server', test: /raft[\\/]algorithm[\\/](?:machine|options)\.ts/ },
  ];
  return {
    name: 'lightcone-first-load',
    apply: 'build',
    config: () => ({ build: { rolldownOptions: { input, output: { codeSplitting: { groups } } } } }),
    // A module goes into one file with all exports that any page uses. So that a page loads only its own texts, and
    // only its half of the compression, each importer gets a copy of these modules. They have no state.
    resolveId: {
      order: 'pre',
      filter: { id: /^(?:fflate$|#strings\/)/ },
      async handler(id, importer = '') {
        const found = await this.resolve(id, importer);
        return found && { ...found, id: `${found.id}?${relative('.', importer).replace(/\W/g, '-')}` };
      },
    },
    load: {
      order: 'pre',
      filter: { id: /\.scenario\?raw$/ },
      handler(id) {
        const text = readFileSync(id.replace('?raw', ''), 'utf8');
        return `export default ${JSON.stringify(text.replace(LINES_FOR_LAWS, ''))};`;
      },
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && groups.some(({ name }) => name === file.name))
            file.code = COMPILE_HINT + file.code;
      },
    },
    transformIndexHtml(_, { bundle = {} }) {
      const lab = Object.values(bundle).find(({ type, name }) => type === 'chunk' && name === 'lab');
      assert(lab?.type === 'chunk', 'the build has the file of the first load');
      const link = (rel: string) => (file: string) => ({
        tag: 'link',
        attrs: { rel, crossorigin: true, href: `./${file}` },
        injectTo: 'head' as const,
      });
      return [
        ...[lab.fileName, ...lab.imports].map(link('modulepreload')),
        ...[...(lab.viteMetadata?.importedCss ?? [])].map(link('stylesheet')),
      ];
    },
  };
}
