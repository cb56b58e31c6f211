/** Builds `sw.js` from `src/app/shell/offline/service-worker` and the list of the lab's files. */

import { globSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import { assetsIn, type Build, digestOf, PAGE } from '../src/app/shell/offline/service-worker/build.ts';
import { OLDEST_BROWSERS } from './oldest-browsers.ts';

type Files = ReadonlyMap<string, string | Buffer>;

export function offline(): Plugin {
  return {
    name: 'lightcone-offline',
    apply: 'build',
    // The files are read from disk, where no other plugin changes them any more.
    async writeBundle({ dir = 'dist' }, bundle) {
      const copied = readdirSync('public', { recursive: true, encoding: 'utf8' })
        .filter((name) => statSync(join('public', name)).isFile())
        .map((name) => name.replaceAll('\\', '/'));
      const names = [...Object.keys(bundle), ...copied].sort();
      const files = new Map(names.map((name) => [name, readFileSync(join(dir, name))]));
      writeFileSync(join(dir, 'sw.js'), await workerSource(files));
    },
  };
}

export async function workerSource(files: Files): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    define: { LIGHTCONE_BUILD: JSON.stringify(await describe(files)) },
    build: {
      write: false,
      target: OLDEST_BROWSERS,
      rolldownOptions: { input: 'src/app/shell/offline/service-worker/main.ts', output: { format: 'iife' } },
    },
  });
  // One entry without watching gives one output.
  return (result as Rolldown.RolldownOutput).output[0].code;
}

async function describe(contents: Files): Promise<Build> {
  const files: Record<string, string> = {};
  for (const [name, content] of contents)
    files[name === 'index.html' ? PAGE : `./${name}`] = await digestOf(Buffer.from(content));
  const version = await digestOf(Buffer.from(JSON.stringify(files)));
  const topics = globSync('src/**/*.{topic,idea}')
    .flatMap((name) => /([a-z][\w-]*)\.\w+$/.exec(name)?.[1] ?? [])
    .sort();
  return { version, files, topics, firstLoad: assetsIn(String(contents.get('index.html'))) };
}
