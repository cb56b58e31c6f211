/** A published protocol's folder has the same few names, and its story rests on evidence (docs/dev/laws.md). */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderOf } from '../src/protocols/modules.ts';
import { isPublished, protocols } from './support/tested-protocols.ts';

const ROOT = resolve(import.meta.dirname, '../src/protocols');

const AT_THE_TOP = /^(index|controls|definition|shared|strings|practice-strings|[a-z-]+-practice)\.ts$/;
const PARTS = /^(algorithm|claims|story|figures|exam)\//;

/** The one file that may export each name. */
const HOMES = {
  messages: 'algorithm/messages.ts',
  steps: 'algorithm/messages.ts',
  options: 'algorithm/options.ts',
  listing: 'algorithm/listing.ts',
  flaws: 'algorithm/listing.ts',
  tell: 'story/tell.ts',
  outcome: 'story/outcome.ts',
  work: 'story/work.ts',
  measures: 'story/work.ts',
  waitsFor: 'story/work.ts',
  tolerance: 'story/tolerance.ts',
  scene: 'figures/scene.ts',
};

describe.each([...new Set(protocols.filter(isPublished).map(({ id }) => folderOf(id)))])('the folder %s', (folder) => {
  const files = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(join(ROOT, folder, path), 'utf8') }));
  const matches = (part: string, pattern: RegExp) =>
    files
      .filter(({ path }) => path.startsWith(part))
      .flatMap(({ path, text }) => (text.match(pattern) ?? []).map((found) => `${path}: ${found}`));

  it('has each part in its usual place', () => {
    expect(files.map(({ path }) => path).filter((path) => !AT_THE_TOP.test(path) && !PARTS.test(path))).toEqual([]);
    for (const [name, home] of Object.entries(HOMES)) {
      const exports = matches('', new RegExp(`export (const|function) ${name}\\b`, 'g'));
      expect(exports.filter((one) => !one.startsWith(home) && !one.startsWith('strings.ts'))).toEqual([]);
    }
  });

  it('keeps the algorithm free of its claims, and both free of their presentation', () => {
    expect(matches('algorithm/', /from '(\.\.\/)+(claims|story|figures|draw)\/.*/g)).toEqual([]);
    expect(matches('claims/', /from '(\.\.\/)+(story|figures|draw)\/.*/g)).toEqual([]);
  });

  it('tells by a table, from decisions and typed queries', () => {
    expect(matches('story/', /export function tell\(|\.extra\(/g)).toEqual([]);
    // A changed rule can stand in for a flaw, or undo one. A tolerance is never asked under a changed rule.
    const readsFlaws = matches('story/', /\bflaws\b[.,) ]+(includes|some|length)/g);
    expect(readsFlaws.filter((one) => !one.startsWith('story/tolerance'))).toEqual([]);
    expect(matches('', /\bObject\(|\bTold\b[<\s]*[={]|\bMOST_/g)).toEqual([]);
  });
});
