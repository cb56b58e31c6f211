/** One block of the Hamming code: as it was sent, as it arrived, and after its correction. */
import type { Cell, Row } from '../../toolkit.ts';
import { CHECKS, type Word, wordAt } from '../algorithm/hamming.ts';
import { DAMAGED_BLOCK, damageOf } from '../algorithm/lies.ts';
import { type Time, toldText } from '../algorithm/messages.ts';
import type { Answer } from '../story/readings.ts';

/** The heading of the rows of bits below it. */
const NUMBERS: Row = {
  label: 'bit',
  cells: [1, 2, 3, 4, 5, 6, 7, 8].map((text): Cell => (CHECKS.includes(text) ? { text, style: 'dashed' } : { text })),
};

export function sentRows(message: Time | undefined): readonly Row[] {
  return [
    { label: 'says', value: message && toldText(damageOf(message).sent) },
    NUMBERS,
    { label: 'one block', cells: message ? sentWord(message) : [] },
    { label: 'check bits', value: 'dashed' },
  ];
}

export function receivedRows(answer: Answer | undefined): readonly Row[] {
  const sent = answer ? sentWord(answer.message) : [];
  const received = answer ? wordAt(answer.message.time, answer.message.checksum, DAMAGED_BLOCK) : [];
  const position = answer?.correction?.position;
  const corrected = received.map((bit, index) => (index + 1 === position ? 1 - bit : bit));
  const cellsOf = (word: Word) =>
    word.map((text, index): Cell => {
      if (text !== sent[index]) return { text, color: 'red', style: 'solid' };
      return text === received[index] ? { text } : { text, color: 'green', style: 'solid' };
    });
  return [
    NUMBERS,
    { label: 'received', cells: cellsOf(received) },
    { label: 'corrected', cells: position === undefined ? [] : cellsOf(corrected) },
    { label: 'reads', value: answer && toldText(answer.correction?.corrected ?? answer.message.time) },
  ];
}

function sentWord(message: Time): Word {
  return wordAt(damageOf(message).sent, message.checksum, DAMAGED_BLOCK);
}
