/** Changes of vector clocks that somebody might propose. */

import type { ExamChange } from '../../toolkit.ts';
import * as strings from './strings.ts';

export const changes: readonly ExamChange[] = [
  {
    says: strings.sendsOwnEntry,
    lines: 'rule sent-stamp "own * unit"',
    why: strings.sendsOwnEntryWhy,
    brokenBy: ['send S1 S2', 'receive m1', 'send S2 S3', 'receive m2'],
  },
  {
    says: strings.storesOwnEntry,
    lines: 'rule stored-clock "own * unit"',
    why: strings.storesOwnEntryWhy,
    brokenBy: ['send S1 S2', 'receive m1', 'restart S2', 'local S2'],
  },
  {
    says: strings.addsVectors,
    lines: 'rule on-receive "clock + received + unit"',
    why: strings.addsVectorsWhy,
    brokenBy: ['send S1 S2', 'send S1 S2', 'receive m1', 'receive m2', 'local S1'],
  },
  {
    says: strings.skipsOldNews,
    lines: 'rule on-receive "if received <= clock then clock else max(clock, received) + unit"',
    why: strings.skipsOldNewsWhy,
    brokenBy: ['send S1 S2', 'send S1 S2', 'receive m2', 'receive m1'],
  },
  {
    says: strings.comparesSums,
    lines: 'rule on-receive "if sum(received) < sum(clock) then clock + unit else max(clock, received) + unit"',
    why: strings.comparesSumsWhy,
    brokenBy: ['local S2', 'local S2', 'send S1 S2', 'receive m1'],
  },
  {
    says: strings.onlyMerges,
    lines:
      'rule on-receive "if received <= clock or clock <= received then max(clock, received) + unit else max(clock, received)"',
    why: strings.onlyMergesWhy,
    brokenBy: ['send S1 S2', 'send S2 S1', 'receive m1', 'receive m2', 'local S1'],
  },
  {
    says: strings.checksSenderEntry,
    // The rule does not know the sender. By the proof, this condition is the same in every run.
    lines: 'rule on-receive "if received <= clock then clock + unit else max(clock, received) + unit"',
    why: strings.checksSenderEntryWhy,
  },
  {
    says: strings.exceedsAll,
    lines: 'rule on-receive "max(max(clock, received), (max(max(clock, received)) + 1) * unit)"',
    why: strings.gapsAreHarmless,
  },
];
