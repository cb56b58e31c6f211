/** Several questions of yes or no in one table. A yes has its run, and a no its reason. */

import { no, yes } from '#strings/practice.ts';
import * as strings from '#strings/practice-exam.ts';
import { joined } from '../../../core/base/words.ts';
import type { OccurKind, PossibleKind } from '../../../core/questions/exam.ts';
import type { Grader } from '../question.ts';
import { shareRight, splitCells, tableToFill } from './cells.ts';
import type { Play } from './play.ts';
import { stepsText } from './sheet.ts';

/** `from`: the number of the run's steps that the question has given. */
export type Settled = { readonly name: string } & (
  | { readonly play: Play; readonly from: number; readonly why: string | undefined }
  | { readonly whyNot: string }
);

export function yesOrNo(kind: OccurKind<unknown> | PossibleKind<unknown>, parts: readonly Settled[]) {
  const keys = parts.map((one) => ('play' in one ? 'yes' : 'no'));
  const rows = parts.map(({ name }, place) => ({ name, cells: [keys[place]] }));
  const { form, answer } = tableToFill([{ columns: [{ title: '', takes: { yes, no } }], rows }]);
  const verdictOf = (one: Settled) => {
    if ('whyNot' in one) return strings.isNot(one.name, one.whyNot);
    const count = one.play.taken.length - one.from;
    return joined([count === 0 ? strings.isAlready(one.name) : strings.isReachedIn(one.name, count), one.why]);
  };
  const withSteps = (one: Settled) => joined([verdictOf(one), 'play' in one && stepsText(one.play, one.from)]);
  const exam: Grader = {
    form: kind.form,
    score: (given) => shareRight(answer, given),
    review: (given) =>
      parts.map((one, place) => ({
        says: verdictOf(one),
        isWrong: given !== '' && splitCells(given)[place] !== keys[place],
        run: 'play' in one ? { play: one.play, from: one.from, to: one.play.taken.length } : undefined,
      })),
  };
  const reasons = parts.map((one) => ({ says: withSteps(one) }));
  return { asks: kind.asks, form, answer, reasons, exam };
}
