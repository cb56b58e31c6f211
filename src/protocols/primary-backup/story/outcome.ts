/** What the clients are left with: lost writes, stale reads, or neither. */

import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { hasEnoughLogs, isNewerLog } from '../algorithm/failover.ts';
import { mayCommit } from '../algorithm/members.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { mayAnswer } from '../algorithm/reads.ts';
import { lostWrites, newestLog, writesText } from './answers.ts';

/** A change of any of these can lose a write that the options alone would not. */
const WRITE_RULES = [takesWrites, mayCommit, acceptsLog, isNewerLog, hasEnoughLogs];

export function outcome(world: World, { trace, matches, verdicts }: EndedRun): OutcomeTelling | undefined {
  const newest = newestLog(world);
  if (newest === undefined || verdicts.some(({ holds }) => holds === false)) return undefined;
  const lost = lostWrites(newest, trace);
  if (lost.length > 0) {
    const fault = `${writesText(lost)} got an ok and ${lost.length === 1 ? 'is' : 'are'} lost.`;
    const reason = newest.options.ack === 'primary' ? ' ack=primary allows that: the primary waits for no backup.' : '';
    return {
      result: 'allowed',
      title: 'Ok, but lost',
      text: fault + reason,
      assumes: WRITE_RULES,
      plain: fault,
      phrases: { fault },
    };
  }
  if (matches.some(({ situation }) => situation === 'stale-read')) {
    const fault = 'A read missed a write that already had its ok.';
    const text = `${fault} reads=${newest.options.reads} allows that.`;
    return {
      result: 'allowed',
      title: 'A read was stale',
      text,
      assumes: [...WRITE_RULES, mayAnswer],
      plain: fault,
      phrases: { fault },
    };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client sent a request.' };
  const settled = 'Every request is answered, and no write is lost.';
  return {
    result: 'fine',
    title: 'Nothing is lost',
    text: settled,
    phrases: { settled },
    safe: 'No write with an ok is lost.',
  };
}
