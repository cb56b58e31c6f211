/** The file that the page begins with is made smaller once more: what the bundler's own minifier leaves is 3 kB of 199. */
import { minify } from '@swc/core';
import type { Plugin } from 'vite';

/** Most of its functions run at once: Chromium compiles them all beside the page, not one by one when they are called. */
const COMPILED_AHEAD = '//# allFunctionsCalledOnLoad\n';

/** What Vite makes of `(await import(…)).Name` to learn that the other exports are unused. Here it has done its work. */
const PICKED_IMPORT = /async\(\)=>\{let(\{[\w$]+:[\w$]+\})=await (import\([^;]+?\));return\1\}/g;

/** `preload`, `preconnect` and their kin, for pages that React makes on a server. The bundler keeps all of a CommonJS module. */
const RESOURCE_HINTS = /^exports\.pre\w+ = function .*?^};$/gms;

/** The classes of a style sheet as scripts get them: `{panel:`panel_Xa3f`,…}` says each name twice. */
const CLASSES = /\{(?:(\w+):`\1(_[\w-]{4})`,)+(\w+):`\3\2`\}/g;
const MAKES_CLASSES = 'const __classes=(e,t)=>Object.fromEntries(t.split(` `).map(t=>[t,t+e]));';

/** The same objects, made from their names. */
export function withShortClasses(code: string): string {
  const shortened = code.replace(CLASSES, (all: string, _, sheet: string) => {
    const names = all.match(/\w+(?=:)/g) ?? [];
    const isOneSheet = names.every((name) => all.includes(`${name}:\`${name}${sheet}\``));
    return isOneSheet ? `__classes(\`${sheet}\`,\`${names.join(' ')}\`)` : all;
  });
  return MAKES_CLASSES + shortened;
}

export function smaller(chunk: string): Plugin {
  return {
    name: 'lightcone-smaller',
    apply: 'build',
    transform: {
      filter: { id: /react-dom\.production\.js$/ },
      handler: (code) => ({ code: code.replace(RESOURCE_HINTS, ''), map: null }),
    },
    renderChunk: {
      order: 'post',
      async handler(code, { name }) {
        if (name !== chunk) return null;
        return minify(code, {
          module: true,
          ecma: 2022,
          sourceMap: false,
          compress: { ecma: 2022, module: true, passes: 3 },
          mangle: { toplevel: true },
        });
      },
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && file.name === chunk)
            file.code = COMPILED_AHEAD + withShortClasses(file.code.replace(PICKED_IMPORT, '()=>$2'));
      },
    },
  };
}
