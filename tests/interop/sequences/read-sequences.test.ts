import { describe, expect, it } from 'vitest';
import { hasSequence } from '../../../src/interop/sequences/find-sequences.ts';
import { MAX_SEQUENCE_BYTES, readSequences } from '../../../src/interop/sequences/read-sequences.ts';
import type { Statement } from '../../../src/interop/sequences/sequence.ts';
import { MAX_DEPTH } from '../../../src/interop/sequences/sequence-builder.ts';
import { mutated } from '../../support/mutate.ts';
import { runCount } from '../../support/run-count.ts';
import { mermaid, outline, plantUml } from './outline.ts';

const TEXTS = [
  mermaid('actor A as Ash\nalt a\nA->>+B: <b>b</b> #35;\nelse\nB--xA: c; Note over A,B: d\nend'),
  plantUml('!define N 2\nqueue "Q" as B order N\npar\n[-> B ++ : **a**\nelse\nreturn b\nend\nnote left\nc\nend note'),
  '# Title\n> ```uml\n> A -[#red]> B : a\n> ```\n.. mermaid::\n\n  sequenceDiagram\n  A->>B: a',
];

function isSound(statement: Statement, names: readonly string[]): boolean {
  if (statement.kind === 'block')
    return statement.branches.every(({ statements }) => statements.every((one) => isSound(one, names)));
  if (statement.kind === 'note') return statement.over.every((index) => names[index]);
  if (statement.kind !== 'message') return true;
  const ends = [statement.from, statement.to].filter((end) => end !== undefined);
  return ends.length > 0 && ends.every((index) => names[index]);
}

function expectAnswer(text: string): void {
  const results = readSequences(text);
  expect(hasSequence(text)).toBe(results.length > 0);
  for (const result of results) {
    if (result.ok)
      expect(
        result.value.statements.filter((one) => !isSound(one, result.value.participants)),
        text,
      ).toEqual([]);
    else expect(result.error).toMatch(/^line [1-9]\d*: /);
  }
}

describe('reading any text', () => {
  it('gives a sound diagram or a sentence with a line', () => {
    for (let seed = 0; seed < runCount(500); seed += 1) expectAnswer(mutated(TEXTS, seed));
  });

  it('copes with long lines', () => {
    for (let seed = 0; seed < runCount(40); seed += 1) {
      const text = mutated(TEXTS, seed);
      const at = (seed * 37) % text.length;
      expectAnswer(text.slice(0, at) + text.slice(at, at + 1 + (seed % 3)).repeat(10_000) + text.slice(at));
    }
  });

  it.each([mermaid, plantUml])('refuses deep nesting', (diagram) => {
    const nested = (depth: number) => diagram(`${'opt\n'.repeat(depth)}A->B: a${'\nend'.repeat(depth)}`);
    expect(outline(nested(MAX_DEPTH))).toContain('A->B a');
    expect(() => outline(nested(10_000))).toThrow('line 52: blocks are nested more than 50 deep');
  });

  it('refuses constants that keep doubling', () => {
    expect(() => outline(plantUml(`${'!define X X X\n'.repeat(60)}A -> B : X`))).toThrow('constants make the diagram');
  });

  it('refuses a large file', () => {
    expect(() => outline(mermaid(' '.repeat(MAX_SEQUENCE_BYTES)))).toThrow('larger than 1 MB');
  });
});
