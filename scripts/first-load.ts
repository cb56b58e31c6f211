/** Makes the first load a small entry and one large file, `lab`, which are fetched together (docs/adr/responsiveness.md). */
import type { Plugin } from 'vite';
import { assert } from '../src/core/base/assert.ts';

export function firstLoad(): Plugin {
  // As an input, the lab keeps its styles in the order in which it imports them.
  const input = { index: 'index.html', lab: 'src/app/main.tsx' };
  // A group includes all that its modules import.
  const groups = [
    // Open pages, also those of earlier releases, look for this name to tell that there is a new version.
    { name: 'index', test: /src[\\/]app[\\/]entry\.ts/, priority: 1 },
    { name: 'lab', test: /src[\\/]app[\\/]main\.tsx/ },
  ];
  return {
    name: 'lightcone-first-load',
    apply: 'build',
    config: () => ({ build: { rolldownOptions: { input, output: { codeSplitting: { groups } } } } }),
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
