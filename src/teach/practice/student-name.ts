/** When two spellings are one name. */

import { own } from '../../core/base/own.ts';

/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ł: 'l',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  ı: 'i',
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
};

/** Ignores capitals, accents and the order of words. It seeds a student's questions, so it must never change. */
export function studentKey(name: string): string {
  const plain = name.normalize('NFKD').replace(/[\u0300-\u036f]|\p{Cf}/gu, '');
  return plain
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean)
    .sort()
    .join(' ');
}

/** Also ignores apostrophes, strokes, and hyphens and points after letters. Such names may get other questions. */
export function looseKey(name: string): string {
  const plain = studentKey(name.replace(/['’‘ʼʻ`´′＇]/g, ''))
    .replace(/(?<=\p{L})[\p{Pd}.]/gu, ' ')
    .replace(/./gu, (letter) => own(PLAIN_LETTERS, letter) ?? letter);
  return studentKey(plain);
}
