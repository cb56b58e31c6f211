/** The house rules that a machine can read: who may import whom, and which words have no place in the pure layers. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { parseAst } from 'vite';
import { describe, expect, it } from 'vitest';

const SRC = resolve(import.meta.dirname, '../src');

/** Each top folder of `src`, and the folders and packages that it may import. All may import their texts. */
const LAYERS: Readonly<Record<string, readonly string[]>> = {
  strings: ['intl-messageformat'],
  core: ['xstate', 'valibot', 'fflate', 'diff'],
  story: ['core', 'd3-scale'],
  draw: ['core', 'story', 'd3', '@dagrejs'],
  tell: ['core', 'story', 'draw', 'd3'],
  sandbox: ['core', 'draw', 'acorn', 'quickjs-emscripten-core', '@jitl', 'virtual:guest-source'],
  protocols: ['core', 'story', 'draw', 'sandbox', 'xstate', 'd3'],
  analysis: ['core', 'story', 'valibot', 'fflate', 'crc-32'],
  teach: ['core', 'story', 'protocols', 'analysis', 'valibot'],
  interop: ['core', 'protocols', 'teach', 'fflate', 'crc-32', '@exodus'],
  media: [
    'core',
    'story',
    'draw',
    'tell',
    'protocols',
    'teach',
    'interop',
    '@expo-google-fonts',
    'jspdf',
    'svgpath',
    'fflate',
    'crc-32',
    'gifenc',
    'mediabunny',
    'pptxgenjs',
  ],
  prose: ['teach', 'react', 'marked', 'github-slugger'],
  scheduling: ['react', 'comlink'],
  store: ['core', 'story', 'tell', 'interop', 'scheduling', 'xstate', 'zustand'],
  views: ['core', 'story', 'draw', 'scheduling', 'react', 'comlink', 'd3', 'lucide-react', 'radix-ui'],
  node: [
    'core',
    'story',
    'protocols',
    'analysis',
    'teach',
    'interop',
    'media',
    'draw',
    'tell',
    'prose',
    'strings',
    'react-dom',
    '@resvg',
    'node:*',
  ],
  app: ['*'],
};

/** The layers of `src/app`, from the bottom. */
const APP_LAYERS = ['base', 'document', 'player', 'tools', 'pages', 'shell'];

/** These give the same bytes in every engine. */
const PURE = ['core', 'story', 'draw', 'tell', 'sandbox', 'protocols', 'analysis', 'teach', 'interop'];

/** The only files that import something from outside `src`, and how those paths begin. */
const READS_OUTSIDE: Readonly<Record<string, readonly string[]>> = {
  'node/cli/help.ts': ['../package.json'],
  'prose/manual-pages.ts': ['../docs/', '../CHANGELOG.md'],
  'app/tools/site-search/manual-entries.ts': ['../docs/'],
};

/** A protocol that is built on another one may import it, by its entry point for that. */
const BUILT_ON: Readonly<Record<string, readonly string[]>> = {
  'three-phase-commit': ['two-phase-commit'],
  spanner: ['raft', 'truetime'],
  zookeeper: ['raft'],
  chain: ['raft'],
  lease: ['raft'],
  'multi-paxos': ['consensus', 'smr'],
  pbft: ['smr'],
};
const ENTRY_POINTS: readonly (string | undefined)[] = [
  'definition.ts',
  'index.ts',
  'embedded.ts',
  'record-log.ts',
  'ballot.ts',
  'state-machine.ts',
  'shared.ts',
];

const RETIRED = 'teach/retired-questions/';

/** What differs between engines, machines or moments. `Math.sqrt` is exact by IEEE 754 and may stay. */
// `window` is a span of time here. `tsconfig.core.json` keeps the browser's out.
const BANNED =
  /\bDate\b|\bperformance\b|\bcrypto\b|\bMath\.(?:random|a?(?:sin|cos|tan)h?|atan2|exp|expm1|log(?:10|1p|2)?|pow|cbrt|hypot)\b|\bsetTimeout\b|\bsetInterval\b|\bdocument\b|\bfetch\(|\blocalStorage\b/;

const LONGEST_FILE = 400;
const LONGEST_FUNCTION = 70;
/** Each chart has one, XState's `types: {} as`; the trace is read with `vocabularyOf`, a state with `stateOf`. */
const CASTS_BELOW = 50;

interface Source {
  readonly path: string;
  readonly text: string;
  readonly code: string;
}

const sources: readonly Source[] = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((path) => /(?<!\.d)\.tsx?$/.test(path))
  .sort()
  .map((path) => {
    const text = readFileSync(join(SRC, path), 'utf8');
    return { path: path.replaceAll('\\', '/'), text, code: withoutWords(text) };
  });

const IMPORT = /(?:import|export)\s+(type\s)?[^'";]*?from\s*'([^']+)'|import\(\s*'([^']+)'\s*\)|import\s+'([^']+)'/g;

/** Static and lazy imports, and the patterns of `import.meta.glob` that leave their folder. */
const imports = sources.flatMap(({ path, text }) => [
  ...[...text.matchAll(IMPORT)].map(([, type, from, lazy, bare]) => ({
    path,
    of: from ?? lazy ?? bare ?? '',
    typeOnly: type !== undefined,
  })),
  ...[...text.matchAll(/import\.meta\.glob[^(]*\(([^)]*)/g)]
    .flatMap(([, patterns = '']) => patterns.match(/(?<=')\.\.\/[^']+/g) ?? [])
    .map((of) => ({ path, of, typeOnly: false })),
]);

describe('the layers', () => {
  it('are looked at: there are files and imports', () => {
    expect(sources.length).toBeGreaterThan(80);
    expect(imports.length).toBeGreaterThan(200);
    expect(new Set(sources.map(({ path }) => layerOf(path)))).toEqual(new Set(Object.keys(LAYERS)));
  });

  it('import only what their row of the table allows', () => {
    expect(imports.filter((one) => !isAllowed(one)).map(({ path, of }) => `${path} imports ${of}`)).toEqual([]);
  });

  it('have no import cycle between files, types and lazy imports included', () => {
    expect(cyclesIn(importsBetween((path) => path))).toEqual([]);
  });

  it('have no import cycle between them, nor between the parts of core, analysis, teach and node', () => {
    expect(cyclesIn(importsBetween(layerOf))).toEqual([]);
    const partOf = (path: string) => /^(core|analysis|teach|node)\/[^/]+/.exec(path)?.[0] ?? layerOf(path);
    expect(cyclesIn(importsBetween(partOf))).toEqual([]);
  });

  it('let `draw` and `views` reach nothing that starts a run or chooses moments', () => {
    const isDrawing = (path: string) => ['draw', 'views'].includes(layerOf(path));
    const reached = new Map(sources.flatMap(({ path }) => (isDrawing(path) ? [[path, path]] : [])));
    for (const [path, chain] of reached)
      for (const { of } of imports.filter((one) => one.path === path && !one.typeOnly)) {
        const target = targetOf(path, of);
        if (target !== undefined && !reached.has(target)) reached.set(target, `${chain} → ${target}`);
      }
    const startsRun =
      /import \{[^}]*\b(?:begin|advance|amend|rewind|runToEnd)\b[^}]*\} from '[^']*engine\/simulation\.ts'/;
    const starters = sources.filter(({ path, text }) => layerOf(path) !== 'core' && startsRun.test(text));
    const forbidden = ['story/moments/choose-moments.ts', ...starters.map(({ path }) => path)];
    expect(forbidden).toContain('story/extra-run.ts');
    expect(forbidden.flatMap((path) => reached.get(path) ?? [])).toEqual([]);
  });

  it('keep the core free of XState, apart from its types and one adapter', () => {
    const running = imports.filter(
      ({ path, of, typeOnly }) => layerOf(path) === 'core' && of === 'xstate' && !typeOnly,
    );
    expect(new Set(running.map(({ path }) => path))).toEqual(new Set(['core/sim/statechart/actor.ts']));
  });

  it('keep texts out of the entry, which runs before the language is known', () => {
    expect(imports.filter(({ path, of }) => path === 'app/shell/entry.ts' && of.startsWith('#'))).toEqual([]);
  });

  it('of the page import only from their own and those below', () => {
    const levelOf = (path: string) => APP_LAYERS.indexOf(/^app\/([^/]+)\//.exec(path)?.[1] ?? '');
    expect(sources.map(({ path }) => path).filter((path) => layerOf(path) === 'app' && levelOf(path) < 0)).toEqual([]);
    expect(importsBetween((path) => path).filter(([from, to]) => levelOf(from) < levelOf(to))).toEqual([]);
  });

  it('of the page have no import cycle between their folders', () => {
    expect(cyclesIn(importsBetween((path) => (layerOf(path) === 'app' ? dirname(path) : '')))).toEqual([]);
  });

  it('keep the guide, the presenter and the lesson editor apart', () => {
    const partOf = (path: string) => /^app\/tools\/(guide|present|lesson-editor)\//.exec(path)?.[1] ?? 'other';
    expect(importsBetween(partOf).filter((edge) => !edge.includes('other'))).toEqual([]);
  });

  it('would show a cycle', () => {
    const edges = importsBetween((path) => path);
    expect(cyclesIn([...edges, ['core/base/lines.ts', 'core/base/fields.ts']])).toHaveLength(1);
  });

  it('keep the two sides of the sandbox apart: the guest runs in another engine', () => {
    const crossing = imports.filter(({ path, of, typeOnly }) => {
      const target = targetOf(path, of) ?? of;
      if (!/^sandbox\/(guest|shared)\//.test(path)) return target.startsWith('sandbox/guest/');
      return !/^sandbox\/(guest|shared)\//.test(target) && !typeOnly;
    });
    expect(crossing.map(({ path, of }) => `${path} imports ${of}`)).toEqual([]);
  });

  it('keep retired questions in their folder, which only the loading of practice knows', () => {
    const users = importsBetween((path) => (path.startsWith(RETIRED) ? RETIRED : path)).filter(
      ([, to]) => to === RETIRED,
    );
    expect(users.map(([from]) => from)).toEqual(['teach/practice/topics.ts', 'teach/practice/traps.ts']);
    const retiring = sources.filter(({ code }) => code.includes('isRetired:'));
    expect(retiring.map(({ path }) => path)).toEqual([`${RETIRED}loading.ts`]);
  });

  it('give a protocol the lab through the toolkit alone, which has nothing that none uses', () => {
    const ofProtocols = imports.filter(({ path }) => /^protocols\/.*\//.test(path));
    const direct = ofProtocols.filter(({ path, of }) => /^(core|story|draw)\//.test(targetOf(path, of) ?? ''));
    expect(direct.map(({ path, of }) => `${path} imports ${of}`)).toEqual([]);
    const lists = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].flatMap(([, list]) => list.split(','));
    const used = sources.flatMap(({ text }) => lists(text, /\{([^{}]*)\} from '[./]*toolkit\.ts'/g));
    const usedNames = new Set(used.map((name) => name.trim().replace(/^type | as .*/g, '')));
    const offered = lists(readFileSync(join(SRC, 'protocols/toolkit.ts'), 'utf8'), /\{([^{}]*)\} from/g);
    const offeredNames = offered.flatMap((name) => /\w+(?=\s*$)/.exec(name) ?? []);
    expect(offeredNames.length).toBeGreaterThan(300);
    expect(offeredNames.filter((name) => !usedNames.has(name))).toEqual([]);
  });

  it('meet protocols at their entry points only', () => {
    const trespassing = imports.filter(({ path, of }) => {
      const target = targetOf(path, of);
      if (target === undefined || !target.startsWith('protocols/')) return false;
      // A question reads the rules and the state of its protocol.
      if (path.startsWith(RETIRED)) return false;
      const [, folder, ...inside] = target.split('/');
      const file = inside.at(-1);
      // Lessons and failures are collected from the folders of all protocols.
      if (file === undefined || folder === '*' || path.startsWith(`protocols/${folder}/`)) return false;
      const own = /^protocols\/([^/]+)\//.exec(path)?.[1];
      if (folder === 'common') return own === undefined;
      if (own !== undefined && !(BUILT_ON[own] ?? []).includes(folder ?? '')) return true;
      return !ENTRY_POINTS.includes(file);
    });
    expect(trespassing.map(({ path, of }) => `${path} imports ${of}`)).toEqual([]);
  });
});

describe('the words', () => {
  it('of the pure layers ask nothing that differs between engines, machines or moments', () => {
    const pure = sources.filter(({ path }) => PURE.includes(layerOf(path)));
    expect(pure.length).toBeGreaterThan(40);
    expect(pure.flatMap(({ path, code }) => (BANNED.exec(code) ?? []).map((word) => `${path}: ${word}`))).toEqual([]);
  });

  it('never write markup from text', () => {
    expect(
      sources.filter(({ code }) => /innerHTML|dangerouslySetInnerHTML/.test(code)).map(({ path }) => path),
    ).toEqual([]);
  });

  it('ask an object for no name that comes from elsewhere: `Map`, `Object.hasOwn` and `own` find what was put there', () => {
    const typescript = sources.filter(({ path }) => path.endsWith('.ts'));
    const asking = typescript.filter(({ code }) =>
      /[(!?:&|=]\s*\w+ in (?!Object\.prototype\b)[\w.]+\s*[)?&|;]|for \(const \w+ in /.test(code),
    );
    expect(asking.map(({ path }) => path)).toEqual([]);
    // Tables of words: `WORDS[word]` finds a function where the word is `constructor`.
    const tables = sources.flatMap(({ path, code }) =>
      [...code.matchAll(/const ([A-Z_]+): Readonly<Record<string,/g)]
        .filter(([, name]) => new RegExp(`\\b${name}\\[\\w`).test(code))
        .map(([, name]) => `${path}: ${name}`),
    );
    expect(tables).toEqual([]);
  });

  it('ask for animation frames only in the frame loop', () => {
    const asking = sources.filter(
      ({ path, code }) => code.includes('requestAnimationFrame') && path !== 'scheduling/frame-loop.ts',
    );
    expect(asking.map(({ path }) => path)).toEqual([]);
  });

  it('never write to the session, but send it events', () => {
    const writing = sources.filter(({ code }) => /\bsession(\.playhead)?\s*\.\s*setState\b/.test(code));
    expect(writing.map(({ path }) => path)).toEqual([]);
    expect(sources.filter(({ code }) => /\bsession\.edit\(/.test(code)).length).toBeGreaterThan(0);
  });

  it('of the store set no timers', () => {
    const timed = sources.filter(
      ({ path, code }) => path.startsWith('store/') && /\bset(Timeout|Interval)\b/.test(code),
    );
    expect(timed.map(({ path }) => path)).toEqual([]);
  });
});

/** What stands at the root; `.ci` and its like are told by their dot. */
const ROOT = [
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'biome.json',
  'docs',
  'index.html',
  'package-lock.json',
  'package.json',
  'playwright.config.ts',
  'public',
  'scripts',
  'src',
  'tests',
  'tsconfig.core.json',
  'tsconfig.json',
  'vite.config.ts',
];

describe('the files', () => {
  it('at the root are those that belong there', ({ skip }) => {
    const { status, stdout } = spawnSync('git', ['ls-files'], { cwd: resolve(SRC, '..'), encoding: 'utf8' });
    if (status !== 0) skip('not a git repository');
    const names = new Set(stdout.split('\n').map((file) => file.split('/')[0] ?? ''));
    expect([...names].filter((name) => name !== '' && !name.startsWith('.') && !ROOT.includes(name))).toEqual([]);
  });

  it('are never found by the pathname of a URL, which encodes blanks and accents', () => {
    const files = ['scripts', 'tests', 'src'].flatMap((folder) =>
      readdirSync(resolve(SRC, '..', folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
    );
    const encoded = files
      .filter((file) => /\.(mjs|tsx?)$/.test(file))
      .filter((file) => /import\.meta\.url\)\.pathname/.test(readFileSync(resolve(SRC, '..', file), 'utf8')));
    expect(encoded).toEqual([]);
  });

  it('are named in kebab-case', () => {
    expect(sources.map(({ path }) => path).filter((path) => !/^[a-z0-9-]+(\/[a-z0-9-]+)*\.tsx?$/.test(path))).toEqual(
      [],
    );
  });

  it(`are no longer than ${LONGEST_FILE} lines: aim at 150, past 300 look for the seam`, () => {
    expect(sources.filter(({ text }) => text.split('\n').length > LONGEST_FILE).map(({ path }) => path)).toEqual([]);
  });
});

it('cascade layers are nested, so that the order in which styles load does not matter', () => {
  const styles = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  const layers = styles.flatMap((file) => readFileSync(join(SRC, file), 'utf8').match(/(?<=@layer )[^{;]+/g) ?? []);
  expect([...new Set(layers.map((name) => name.trim()))].sort()).toEqual([
    'shared',
    'shared.base',
    'shared.base.tokens',
  ]);
});

describe('the docs', () => {
  const root = resolve(SRC, '..');
  const files = ['src', 'scripts', 'tests', 'docs']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
    )
    .concat(ROOT)
    .filter((file) => /\.(md|mjs|tsx?|css|html)$/.test(file))
    .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));
  const pages = files.filter(({ file }) => file.endsWith('.md'));

  /** Each path that `pattern` captures and that does not exist, relative to the folder that `baseOf` gives. */
  function missing(among: typeof files, pattern: RegExp, baseOf: (file: string) => string = () => ''): string[] {
    const named = among.flatMap(({ file, text }) =>
      [...text.matchAll(pattern)].map(([, path = '']) => ({ file, path })),
    );
    expect(named.length).toBeGreaterThan(10);
    return named
      .filter(({ file, path }) => !existsSync(join(root, baseOf(file), path)))
      .map(({ file, path }) => `${file}: ${path}`);
  }

  it('exist wherever code or docs name one', () => {
    expect(missing(files, /(?<![\w/-])(docs\/[\w./-]*\w)/g)).toEqual([]);
  });

  it('link only to files that exist', () => {
    expect(missing(pages, /\]\(([\w./-]+\.\w+)(?:#[^)]*)?\)/g, dirname)).toEqual([]);
  });

  it('for contributors name only functions, types and constants that exist, or that their own example adds', () => {
    const wordsOf = (text: string) => text.match(/\w+/g) ?? [];
    const known = new Set(files.flatMap(({ file, text }) => (file.endsWith('.md') ? [] : wordsOf(text))));
    const named = pages
      .filter(({ file }) => file.startsWith(join('docs', 'dev')))
      .flatMap(({ file, text }) => {
        const inExamples = new Set(wordsOf(text.match(/```[\s\S]*?```/g)?.join(' ') ?? ''));
        const names = text.match(/(?<=`)(?:[A-Z]?[a-z]+[A-Z]\w*|[A-Z][A-Z_]{2,})(?=`)/g) ?? [];
        return names.map((name) => ({ file, name, exists: known.has(name) || inExamples.has(name) }));
      });
    expect(named.length).toBeGreaterThan(150);
    expect(named.filter(({ exists }) => !exists)).toEqual([]);
  });

  it('name only source files that exist', () => {
    expect(missing(pages, /`((?:src|scripts|tests)\/[\w./-]+)`/g)).toEqual([]);
  });
});

type Edge = readonly [from: string, to: string];

/** The imports that lead from one group of files to another. */
function importsBetween(groupOf: (path: string) => string): readonly Edge[] {
  return imports
    .map(({ path, of }): Edge => [groupOf(path), groupOf(targetOf(path, of) ?? path)])
    .filter(([from, to]) => from !== to);
}

/** At least one cycle for each set of nodes that reach each other. */
function cyclesIn(edges: readonly Edge[]): readonly string[] {
  const imported = new Map<string, Set<string>>();
  for (const [from, to] of edges) imported.set(from, (imported.get(from) ?? new Set<string>()).add(to));
  const found: string[][] = [];
  const done = new Set<string>();
  const visit = (path: string, way: readonly string[]): void => {
    const place = way.indexOf(path);
    if (place >= 0) found.push([...way.slice(place), path]);
    if (place >= 0 || done.has(path)) return;
    for (const target of imported.get(path) ?? []) visit(target, [...way, path]);
    done.add(path);
  };
  for (const path of imported.keys()) visit(path, []);
  return found.map((cycle) => cycle.join(' → '));
}

describe('the functions', () => {
  it(`are no longer than ${LONGEST_FUNCTION} lines: aim at 25`, () => {
    const long = sources.flatMap(({ path, text }) =>
      functionsLongerThan(LONGEST_FUNCTION, path, text).map((line) => `${path}:${line}`),
    );
    expect(long).toEqual([]);
  });

  it('are found in whatever form they are written', () => {
    const text = 'function a() {\n}\nconst b = memo((x: number) => {\n\n});\nclass C { d() {\n\n\n} }';
    expect(functionsLongerThan(1, 'a.tsx', text)).toEqual([1, 3, 6]);
    expect(functionsLongerThan(3, 'a.tsx', text)).toEqual([6]);
  });
});

describe('the casts', () => {
  it(`of all protocols are fewer than ${CASTS_BELOW}`, () => {
    const casts = sources
      .filter(({ path }) => path.startsWith('protocols/'))
      .flatMap(({ path, text }) => castsIn(path, text).map((cast) => `${path}: ${cast}`));
    expect(casts.length, casts.join('\n')).toBeLessThan(CASTS_BELOW);
  });

  it('are told from constants, imports and words', () => {
    const text = "import { a as b } from 'c'; const d = [b as unknown as E, {} as F, 'such as S1'] as const;";
    expect(castsIn('a.ts', text)).toEqual(['b as unknown as E', 'b as unknown', '{} as F']);
  });
});

function castsIn(path: string, text: string): readonly string[] {
  const found: string[] = [];
  const visit = (node: unknown) => {
    if (typeof node !== 'object' || node === null) return;
    if (isCast(node)) found.push(text.slice(node.start, node.end));
    Object.values(node).forEach(visit);
  };
  if (text.includes(' as ')) visit(parseAst(text, { lang: path.endsWith('x') ? 'tsx' : 'ts' }).body);
  return found.filter((cast) => !cast.endsWith(' as const'));
}

function isCast(node: object): node is { readonly start: number; readonly end: number } {
  return 'type' in node && node.type === 'TSAsExpression';
}

/** The lines on which they begin. */
function functionsLongerThan(most: number, path: string, text: string): readonly number[] {
  const found: number[] = [];
  const linesIn = (from: number, to: number) => text.slice(from, to).split('\n').length;
  const visit = (node: unknown) => {
    if (typeof node !== 'object' || node === null) return;
    if (isFunction(node) && linesIn(node.start, node.end) > most) found.push(linesIn(0, node.start));
    Object.values(node).forEach(visit);
  };
  if (linesIn(0, text.length) > most) visit(parseAst(text, { lang: path.endsWith('x') ? 'tsx' : 'ts' }).body);
  return found;
}

function isFunction(node: object): node is { readonly start: number; readonly end: number } {
  return 'type' in node && /Function(?:Expression|Declaration)$/.test(String(node.type));
}

function isAllowed({ path, of }: (typeof imports)[number]): boolean {
  const target = targetOf(path, of);
  if (target?.startsWith('../')) return (READS_OUTSIDE[path] ?? []).some((start) => target.startsWith(start));
  const name = of.startsWith('node:') ? 'node:*' : layerOf(target ?? of);
  const allowed = [layerOf(path), '#strings', '#language', '#say', ...LAYERS[layerOf(path)]];
  return allowed.includes(name) || (allowed.includes('*') && name !== 'node');
}

function layerOf(path: string): string {
  return path.split('/')[0] ?? '';
}

/** The imported file under `src`; undefined: a package. */
function targetOf(path: string, of: string): string | undefined {
  if (!of.startsWith('.')) return undefined;
  return relative(SRC, resolve(SRC, dirname(path), of)).replaceAll('\\', '/');
}

/** Comments and strings say what code must not. */
function withoutWords(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|[^:])\/\/.*$/gm, '$1')
    .replace(/'(?:[^'\\\n]|\\.)*'/g, "''");
}

it('awaits every property, or its test would pass unchecked', () => {
  const found = spawnSync('grep', ['-rnE', String.raw`^\s*fc\.assert\(`, import.meta.dirname], { encoding: 'utf8' });
  expect([found.stdout, found.stderr]).toEqual(['', '']);
});
