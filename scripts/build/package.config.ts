/** The command and the library of the package. They share their chunks, and each protocol is loaded on demand. */

import { mergeConfig, type UserConfig } from 'vite';
import { licenses } from '../licenses.ts';
import node from './node.config.ts';

export default mergeConfig(node, {
  plugins: [licenses().main],
  build: {
    ssr: true,
    outDir: 'lib',
    rolldownOptions: { input: { lightcone: 'src/node/cli/bin.ts', index: 'src/node/api/index.ts' } },
  },
} satisfies UserConfig);
