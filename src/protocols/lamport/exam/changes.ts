/** Changes of the Lamport clock that somebody might propose. */

import type { ExamChange } from '../../toolkit.ts';
import * as strings from './strings.ts';

const ADDS_TWO = 'rule on-local "clock + 2"\nrule on-send "clock + 2"';

function roundedOnDisk(margin: number): Pick<ExamChange, 'says' | 'lines'> {
  return {
    says: strings.roundsDisk(margin),
    lines: `${ADDS_TWO}\nrule on-receive "max(clock, received) + 2"\nrule stored-clock "4 * floor(clock / 4) + ${margin}"`,
  };
}

export const changes: readonly ExamChange[] = [
  {
    says: strings.addsToMessage,
    lines: 'rule on-receive "max(clock, received + 1)"',
    why: strings.addsToMessageWhy,
    brokenBy: ['send S1 S2', 'local S2', 'local S2', 'receive m1'],
  },
  {
    says: strings.averages,
    lines: 'rule on-receive "max(clock, ceil((clock + received) / 2)) + 2"',
    why: strings.staysBehind,
    brokenBy: ['local S1', 'local S1', 'local S1', 'send S1 S2', 'receive m1'],
  },
  {
    says: strings.roundsMessage(3),
    lines: 'rule sent-stamp "4 * floor(clock / 4)"\nrule on-receive "max(clock + 1, received + 3)"',
    why: strings.roundsMessageBreaks,
    brokenBy: ['local S1', 'local S1', 'send S1 S2', 'receive m1'],
  },
  {
    says: strings.roundsMessage(4),
    lines: 'rule sent-stamp "4 * floor(clock / 4)"\nrule on-receive "max(clock + 1, received + 4)"',
    why: strings.roundsMessageHolds,
  },
  {
    says: strings.dropsLowestBit,
    lines: `${ADDS_TWO}\nrule sent-stamp "2 * floor(clock / 2)"`,
    why: strings.dropsLowestBitWhy,
    brokenBy: ['send S1 S2', 'receive m1', 'send S2 S3', 'receive m2'],
  },
  {
    ...roundedOnDisk(1),
    why: strings.roundsDiskBreaks,
    brokenBy: ['local S1', 'restart S1', 'local S1', 'restart S1', 'local S1'],
  },
  { ...roundedOnDisk(2), why: strings.roundsDiskHolds },
];
