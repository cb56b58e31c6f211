import { describe, expect, it } from 'vitest';
import {
  blamedIn,
  checkBitsOf,
  diagnose,
  flipBit,
  flipPosition,
  type Word,
  wordAt,
} from '../../../src/protocols/accidental-corruption/algorithm/hamming.ts';
import { faultLabels } from '../../../src/story/faults/fault-label.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const upTo = (length: number) => Array.from({ length }, (_, index) => index);
const codeWords = upTo(16).map((value) => wordAt(value, checkBitsOf(value), 0));
const allWords = upTo(256).map((byte) => upTo(8).map((bit) => (byte >> bit) & 1));
const distance = (a: Word, b: Word) => a.filter((bit, index) => bit !== b[index]).length;
const corrected = (word: Word) => word.map((bit, index) => (index + 1 === blamedIn(word) ? 1 - bit : bit));
const damagedBy = (flips: number) =>
  codeWords.flatMap((sent) =>
    allWords.filter((word) => distance(sent, word) === flips).map((word) => ({ sent, word })),
  );

describe('the extended Hamming code', () => {
  it('has the words of the parity equations, and finds all others damaged', () => {
    for (const [value, word] of codeWords.entries()) {
      const [a, b, c, d] = [3, 2, 1, 0].map((bit) => (value >> bit) & 1);
      expect(word).toEqual([a ^ b ^ d, a ^ c ^ d, a, b ^ c ^ d, b, c, d, a ^ b ^ c]);
    }
    expect(new Set(allWords.filter((word) => blamedIn(word) === undefined))).toEqual(new Set(codeWords));
  });

  it('corrects any one flip', () => {
    expect(
      damagedBy(1).filter(({ sent, word }) => diagnose(word).odd && distance(sent, corrected(word)) === 0),
    ).toHaveLength(16 * 8);
  });

  it('notices any two flips, and tells them from one', () => {
    expect(damagedBy(2).filter(({ word }) => !diagnose(word).odd && blamedIn(word))).toHaveLength(16 * 28);
  });

  it('turns any three flips into another code word', () => {
    const wrong = damagedBy(3).filter(({ sent, word }) => diagnose(word).odd && distance(sent, corrected(word)) === 4);
    expect(wrong.filter(({ word }) => blamedIn(corrected(word)) === undefined)).toHaveLength(16 * 56);
  });

  it.each([0, 1_234_567, -1_234_567, 10 ** 15])('restores each bit of %d', (value) => {
    for (const bit of upTo(52)) {
      const damaged = flipBit(value, bit);
      const block = Math.floor(bit / 4);
      expect(flipPosition(damaged, block, blamedIn(wordAt(damaged, checkBitsOf(value), block)) ?? 0)).toBe(value);
    }
  });
});

describe('a client with the code', () => {
  const { run, edited } = galleryOf('accidental-corruption');

  it('uses an answer with one flip, and rejects one with two', () => {
    const simulation = run('error-correcting-code');
    expect(['correct', 'reject', 'accept'].map((name) => steps(simulation, name).length)).toEqual([1, 1, 2]);
    expect(brokenClaims(simulation)).toEqual([]);
  });

  it('calls a flip damage and not a lie, and misses no majority of its one server', () => {
    const simulation = run('error-correcting-code');
    const { protocol, scenario } = simulation;
    expect(scenario.faults.map(faultLabels(protocol, scenario))).toEqual([
      'Damage on the way from Server: one bit flips',
      'Damage on the way from Server: two bits flip',
    ]);
    const titles = moments(simulation).map(({ title }) => title);
    expect(titles).toContain('No valid answer');
    expect(titles).not.toContain('No majority');
  });

  it('corrects three flips wrongly, which only other servers reveal', () => {
    const errors = steps(run('three-flipped-bits'), 'accept').map(({ at, detail }) =>
      Math.abs(Number(detail.time) - at),
    );
    expect(Math.max(...errors)).toBeGreaterThan(300_000);
    expect(steps(edited('three-flipped-bits', ['processes=2', 'processes=4']), 'outvote')).toHaveLength(1);
  });
});
