/** Vite plugins that inline all scripts, styles and workers into one HTML file. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Plugin, Rollup } from 'vite';
import { LICENSES_FILE } from './licenses.ts';
import { policyText } from './security.ts';

/** The default address, used when the URL has no hash. A lesson export fills in `content`. */
const OPENS = '<meta name="lightcone-opens" content="">';
const OPEN_IT = `{
  const opens = document.querySelector('meta[name="lightcone-opens"]').content;
  if (opens !== '' && location.hash.length < 2) history.replaceState(null, '', opens);
}`;

/** Inlines workers, because a page opened from disk may not load worker files. */
export function workersInside(): Plugin {
  const started = /new Worker\(new URL\('([\w./-]+\.ts)', import\.meta\.url\), (\{ type: 'module'[^}]*\})\)/;
  return {
    name: 'lightcone-workers-inside',
    enforce: 'pre',
    transform(code, id) {
      if (!/\/src\/(app|views)\/.*\.tsx?$/.test(id) || !code.includes('new Worker(')) return undefined;
      const file = started.exec(code)?.[1];
      if (file === undefined) throw new Error(`${id} starts a worker in a way that no single file can hold`);
      return `import InsideWorker from '${file}?worker&inline';\n${code.replace(started, 'new InsideWorker($2)')}`;
    },
  };
}

export function singleFile(fileName: string): Plugin {
  return {
    name: 'lightcone-single-file',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const files = Object.values(bundle);
        const page = textOf(files.find((file) => file.fileName === 'index.html'));
        const script = textOf(files.find((file) => file.type === 'chunk'));
        const style = textOf(files.find((file) => file.fileName.endsWith('.css')));
        const notices = textOf(bundle[LICENSES_FILE]);
        for (const name of Object.keys(bundle)) delete bundle[name];
        this.emitFile({ type: 'asset', fileName, source: withNotices(pageWith(page, script, style), notices) });
      },
    },
  };
}

function textOf(file: Rollup.OutputChunk | Rollup.OutputAsset | undefined): string {
  if (file === undefined) throw new Error('the build has no page, script, style or licence notices');
  return file.type === 'chunk' ? file.code : String(file.source);
}

function pageWith(page: string, script: string, style: string): string {
  // A browser turns CRLF into LF before it checks the hash.
  const begin = `${readFileSync('public/before-paint.js', 'utf8').replaceAll('\r\n', '\n')}${OPEN_IT}`;
  const code = insideHtml(script);
  const icon = readFileSync('public/favicon.svg').toString('base64');
  const policy = policyText({
    'script-src': `${hashOf(begin)} ${hashOf(code)} 'wasm-unsafe-eval'`,
    'style-src': hashOf(style),
    'worker-src': 'blob:',
    'font-src': 'data:',
    'img-src': 'data: blob:',
    'connect-src': "'none'",
    'manifest-src': "'none'",
  });
  const head = [
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    OPENS,
    `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`,
    `<script>${begin}</script>`,
    `<style>${style}</style>`,
    `<script type="module">${code}</script>`,
  ];
  return page
    .replace(/\s*<link rel="(?:manifest|icon|stylesheet)"[^>]*>/g, '')
    .replace(/\s*<script[^>]*><\/script>/g, '')
    .replace('</head>', () => `${head.join('\n')}\n</head>`);
}

/** The link in `licenses-link.tsx` opens this text. */
function withNotices(page: string, notices: string): string {
  const text = notices.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  const end = page.lastIndexOf('</head>');
  return `${page.slice(0, end)}<template id="lightcone-licenses">${text}</template>\n${page.slice(end)}`;
}

/** Escapes the two sequences that would break an inline script. In a string, the added backslash has no effect. */
function insideHtml(code: string): string {
  const safe = code.replaceAll(/<\/(?=script)/gi, '<\\/').replaceAll('<!--', '<\\!--');
  // The HTML parser replaces these characters, which would invalidate the script's hash.
  if (/[\0\r]/.test(safe)) throw new Error('the script has characters that no page can hold');
  return safe;
}

function hashOf(text: string): string {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}
