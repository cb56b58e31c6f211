import { createHash } from 'node:crypto';
import type { CSSOptions } from 'vite';

/** The default names of CSS modules also hold a line number, which compresses badly. */
export const SHORT_CLASS_NAMES: CSSOptions = {
  modules: {
    generateScopedName: (name, _file, css) => `${name}_${createHash('sha1').update(css).digest('hex').slice(0, 6)}`,
  },
};
