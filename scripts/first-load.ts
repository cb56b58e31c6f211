/**
 * Makes the first load a small entry and `lab`, which has the player's picture. They are fetched together.
 * The parts around it, and the lower part of the column, are two more files (docs/dev/adr/responsiveness.md).
 */

import { basename, resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { assert } from '../src/core/base/assert.ts';
import { TOOLKIT } from './link-past-toolkit.ts';

/** As a file's first line, it lets Chromium compile the file on another thread, and not each function at its first call. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';

/** Each file has its module with all that it imports, except what an earlier file has. */
const FILES = {
  // Open pages, also those of earlier releases, look for this name to tell that there is a new version.
  index: 'src/app/shell/entry.ts',
  lab: 'src/app/shell/main.tsx',
  'read-link': 'src/core/scenario/link/read-link.ts',
  'around-picture': 'src/app/player/frame/around-picture.ts',
  // Each form of scene. Phases, routing tables and trees are built on cards.
  'cards-form': 'src/draw/scene/elements/cards.ts',
  'chart-form': 'src/draw/scene/xy-chart/form.ts',
  'logs-form': 'src/draw/scene/logs/form.ts',
  'phases-form': 'src/draw/scene/phases/form.ts',
  'routing-form': 'src/draw/scene/routing/form.ts',
  'tree-form': 'src/draw/scene/tree/form.ts',
  column: 'src/app/tools/column/column-body.tsx',
  // Protocols that are built on Raft need neither its claims nor its story.
  'raft-server': 'src/protocols/raft/algorithm/machine.ts',
};
/**
 * React and these parts of `lab` are files of their own, so that a browser compiles them at the same time. A part
 * imports only earlier ones.
 */
const PARTS_OF_LAB = { kernel: '/src/core/', narrator: '/src/story/', shapes: '/src/draw/' };
/** The front page loads it later. The helpers that it shares with other protocols go into `lab`. */
const RAFT = 'src/protocols/raft/index.ts';
/** The parts of the protocols' toolkit that go into `lab`, because most protocols need them. */
const COMMON_TOOLS = /\/core\/(sim\/define\/|check\/(clock-premise|luck|monitor|timely)\.ts|base\/mean\.ts)/;
/** `index.html` has these buttons, so it needs their styles. */
const BAR = 'src/app/player/tool-bar/bar-buttons.tsx';
/** A language's formatter needs it, and must load before `lab`, whose texts are translated as it runs. */
const SAY = 'src/strings/say.ts';
/** These go into `lab` too, so that no form needs the file of another for them. */
const SHARED_BY_FORMS = ['layout/free-route.ts', 'logs/lines.ts'].map((file) => `src/draw/scene/${file}`);

export function firstLoad(): Plugin {
  // As an input, the lab keeps its styles in the order in which it imports them.
  const input = { index: 'index.html', lab: FILES.lab };
  const fileOf = new Map<string, string>();
  const names = [...new Set(['index', 'react', ...Object.keys(PARTS_OF_LAB), ...Object.keys(FILES)])];
  const groups = names.map((name) => ({ name, test: (id: string) => fileOf.get(id) === name }));
  return {
    name: 'lightcone-first-load',
    apply: 'build',
    config: () => ({ build: { rolldownOptions: { input, output: { codeSplitting: { groups } } } } }),
    buildEnd() {
      const importedBy = (path: string) =>
        reachable(
          [normalizePath(resolve(import.meta.dirname, '..', path))],
          (id) => this.getModuleInfo(id)?.importedIds.filter((one) => isNeededBy(id, one)) ?? [],
        );
      const shared = [RAFT, ...SHARED_BY_FORMS].flatMap(importedBy).filter((id) => !id.includes('/protocols/raft/'));
      // A file with styles of its own is asked for only when they have arrived, one round trip later.
      const styles = [FILES['around-picture'], FILES.column, BAR]
        .flatMap(importedBy)
        .filter((id) => id.endsWith('.css'));
      for (const id of this.getModuleIds()) if (id.endsWith('/react-dom/client.js')) fileOf.set(id, 'react');
      const more: Record<string, readonly string[]> = { index: importedBy(SAY), lab: [...shared, ...styles] };
      for (const [name, path] of Object.entries(FILES))
        for (const id of [...importedBy(path), ...(more[name] ?? [])])
          if (!fileOf.has(id) && !TOOLKIT.test(id)) fileOf.set(id, name === 'lab' ? partOfLab(id) : name);
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type !== 'chunk') continue;
          if (names.includes(file.name)) file.code = COMPILE_HINT + file.code;
          if (file.isDynamicEntry) file.code += indirectImports(file, bundle);
        }
      },
    },
    transformIndexHtml(html, { bundle = {} }) {
      const lab = Object.values(bundle).find(({ type, name }) => type === 'chunk' && name === 'lab');
      assert(lab?.type === 'chunk', 'the build has the file of the first load');
      const link = (rel: string) => (file: string) => `\n    <link rel="${rel}" crossorigin href="./${file}">`;
      const links = [
        ...[...(lab.viteMetadata?.importedCss ?? [])].map(link('stylesheet')),
        ...[...lab.imports, lab.fileName].map(link('modulepreload')),
      ];
      // Before the first script: with a security policy in the page, Chromium does not look past one.
      return html.replace('</title>', `</title>${links.join('')}`);
    },
  };
}

/** Of a library and of the rest of the toolkit, the bundler adds the parts that are used. */
function isNeededBy(importer: string, id: string): boolean {
  return TOOLKIT.test(importer) ? COMMON_TOOLS.test(id) : !id.includes('/node_modules/');
}

function partOfLab(id: string): string {
  return Object.entries(PARTS_OF_LAB).find(([, folder]) => id.includes(folder))?.[0] ?? 'lab';
}

/** A browser finds the imports of an import one round trip later, unless the first file names them too. */
function indirectImports({ imports }: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): string {
  const all = reachable(imports, (name) => (bundle[name]?.type === 'chunk' ? bundle[name].imports : []));
  return all.flatMap((name) => (imports.includes(name) ? [] : `\nimport"./${basename(name)}";`)).join('');
}

function reachable(starts: readonly string[], next: (one: string) => readonly string[]): readonly string[] {
  const found = new Set(starts);
  for (const one of found) for (const other of next(one)) found.add(other);
  return [...found];
}
