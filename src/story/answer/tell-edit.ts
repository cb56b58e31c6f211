/** The reason beside an edit's verdict. What happened is in the history (docs/dev/moments.md). */

import type { Words } from '#say';
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse, type Row } from '../effects/difference.ts';
import { ACTS, haveSame } from '../effects/reach-of-change.ts';
import { shortened } from '../moments/moment.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { tellFirstChange } from '../why/first-change.ts';
import { caveatOf } from './caveats.ts';
import { tellOtherLine, tellOtherMessage } from './other-lines.ts';
import { breaksBefore, tellFormerFailure, tellUntested, whyThisVerdict } from './reason.ts';
import { verdictOf } from './verdict.ts';

/** One reason, and what keeps it from misleading. */
export function* tellEdit(comparison: Comparison, faults: readonly number[], rows: readonly Row[]): Pieces<Words> {
  const { now, other, finding } = comparison;
  if (breaksBefore(comparison, faults)) return strings.breaksEarlier;
  const isFault = faults.length > 0;
  const reason = yield* reasonOf(comparison, faults, rows);
  const otherLine =
    finding && isFault && (tellOtherLine(now.run, other.run, faults) ?? tellOtherMessage(now.run, other.run, faults));
  return shortened(joined([reason, otherLine, caveatOf(comparison, isFault, reason !== undefined)]));
}

function* reasonOf(comparison: Comparison, faults: readonly number[], rows: readonly Row[]): Pieces<Words | undefined> {
  const { difference, now, other, changes } = comparison;
  const outcome = (yield* findOutcome(now.run))?.brief ?? '';
  // A result that is not a number, such as who leads, counts by being different.
  const isWorseAtAll =
    isWorse(difference) ||
    changes.some(
      ({ row, summary }) =>
        (summary ? summary.size > 0 : Number.isNaN(Number(row.now))) && rows.some(({ name }) => name === row.name),
    );
  const reason = tellFormerFailure(comparison) ?? whyThisVerdict(comparison, faults, isWorseAtAll, outcome);
  if (reason !== undefined || isWorse(difference)) return reason;
  if (yield* haveSame(ACTS, now.run.trace, other.run.trace)) return strings.nobodyReacts;
  // "No harm" never stands alone. A setting that is called faster has a row that says by how much.
  const isFaster =
    faults.length === 0 && rows.length > 0 && (yield* verdictOf(comparison, faults, false)).nuance === 'faster';
  if (difference !== 'fine' || isFaster) return undefined;
  const untested = tellUntested(now.run, faults);
  if (untested || faults.length === 0) return untested ?? strings.endsWellAnyway;
  return joined([tellFirstChange(now.run, other.run), strings.nothingFails]);
}
