/** `npm run build:single`: the whole lab as one file, `dist/lightcone.html`, that plays from disk. */

import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { contents } from './contents.ts';
import { guestSource } from './guest-source.ts';
import { keyedTexts, oneLanguage } from './languages/plugin.ts';
import { leanPdf } from './lean-pdf.ts';
import { licenses } from './licenses.ts';
import { linkPastToolkit } from './link-past-toolkit.ts';
import { OLDEST_BROWSERS } from './oldest-browsers.ts';
import { singleFile, workersInside } from './single-file.ts';

/** One file has one language. */
const LANGUAGE = process.env.LIGHTCONE_LANGUAGE ?? 'en';

const notices = licenses();

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  mode: 'single',
  base: './',
  plugins: [
    oneLanguage(LANGUAGE),
    contents(LANGUAGE),
    guestSource(),
    linkPastToolkit(),
    workersInside(),
    leanPdf(),
    react(),
    notices.main,
    singleFile('lightcone.html'),
  ],
  resolve: {
    alias: {
      'react-style-singleton': fileURLToPath(new URL('../src/app/base/controls/style-singleton.ts', import.meta.url)),
    },
  },
  // Browsers do not start module workers from a page on disk.
  worker: {
    format: 'iife',
    plugins: () => [LANGUAGE !== 'en' && keyedTexts(), guestSource(), linkPastToolkit(), notices.worker],
    rolldownOptions: { output: { codeSplitting: false } },
  },
  build: {
    target: OLDEST_BROWSERS,
    // Keep the normal build in `dist`. It fetches this file to export a lesson.
    emptyOutDir: false,
    copyPublicDir: false,
    assetsInlineLimit: Number.POSITIVE_INFINITY,
    reportCompressedSize: false,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    rolldownOptions: { output: { codeSplitting: false } },
  },
});
