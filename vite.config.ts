import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { SHORT_CLASS_NAMES } from './scripts/class-names.ts';
import { contents, contentsPatch, firstScreen } from './scripts/contents.ts';
import { firstLoad } from './scripts/first-load.ts';
import { guestSource } from './scripts/guest-source.ts';
import { keyedTexts, languages } from './scripts/languages/plugin.ts';
import { leanPdf } from './scripts/lean-pdf.ts';
import { licenses } from './scripts/licenses.ts';
import { linkPastToolkit } from './scripts/link-past-toolkit.ts';
import { offline } from './scripts/offline.ts';
import { OLDEST_BROWSERS } from './scripts/oldest-browsers.ts';
import { contentSecurityPolicy } from './scripts/security.ts';

const notices = licenses();

export default defineConfig({
  // Relative, so that the built page works from any folder of any static host.
  base: './',
  plugins: [
    languages(contentsPatch),
    contents('en'),
    guestSource(),
    linkPastToolkit(),
    leanPdf(),
    react(),
    notices.main,
    firstLoad(),
    firstScreen(),
    offline(),
    contentSecurityPolicy(),
  ],
  resolve: {
    // The package writes a <style> element, which the page's security policy forbids.
    alias: {
      'react-style-singleton': fileURLToPath(new URL('./src/app/base/controls/style-singleton.ts', import.meta.url)),
    },
  },
  css: SHORT_CLASS_NAMES,
  worker: { format: 'es', plugins: () => [keyedTexts(), guestSource(), linkPastToolkit(), notices.worker] },
  build: {
    target: OLDEST_BROWSERS,
    sourcemap: false,
    chunkSizeWarningLimit: 1000,
    // Never inline fonts: most pages need few of them, and the security policy forbids `data:` fonts.
    assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
    rolldownOptions: {
      optimization: { inlineConst: { mode: 'all', pass: 1 } },
    },
    // Only the page preloads scripts. WebKit remembers a failed `modulepreload` even across a reload (its bug 270357).
    modulePreload: {
      polyfill: false,
      resolveDependencies: (_, files, { hostType }) => (hostType === 'html' ? files : []),
    },
  },
  test: {
    include: ['tests/**/*.test.{ts,tsx}'],
    setupFiles: ['tests/setup.ts'],
    // The property tests take most of the time and are CPU-bound, so use every core.
    maxWorkers: '100%',
    environment: 'node',
    // A law may have nothing to check in the chosen protocols.
    passWithNoTests: process.env.LIGHTCONE_ONLY !== undefined,
    isolate: false,
    fsModuleCache: true,
    testTimeout: 60_000,
    // The first test or hook that opens the page also compiles it.
    hookTimeout: 60_000,
  },
});
