/** What the clients are left with: lost writes, stale reads, or neither. */

import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type EndedRun, joined, type OutcomeTelling, type World } from '../../toolkit.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { hasEnoughLogs, isNewerLog } from '../algorithm/failover.ts';
import { mayCommit } from '../algorithm/members.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { mayAnswer } from '../algorithm/reads.ts';
import { lostWrites, newestLog, writesText } from './answers.ts';
import { ASYNCHRONOUS, riskIn, riskOfReads } from './risks.ts';

/** A change of any of these can lose a write that the options alone would not. */
const WRITE_RULES = [takesWrites, mayCommit, acceptsLog, isNewerLog, hasEnoughLogs];

const REPLACED = 'After a failover, the old primary serves reads until it hears that it was replaced.';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, matches, verdicts } = run;
  const newest = newestLog(world);
  if (newest === undefined || verdicts.some(({ holds }) => holds === false)) return undefined;
  const lost = lostWrites(newest, trace);
  if (lost.length > 0) {
    const fault = say`${writesText(lost)} got an ok and ${lost.length === 1 ? 'is' : 'are'} lost.`;
    const risk = newest.options.ack === 'primary' ? ASYNCHRONOUS : undefined;
    return {
      result: 'allowed',
      title: 'Ok, but lost',
      text: joined([say`<fault>${fault}</fault>`, risk?.text ?? tellWipe(run)]),
      risk,
      assumes: WRITE_RULES,
      plain: fault,
    };
  }
  if (matches.some(({ situation }) => situation === 'stale-read')) {
    const fault = say`A read missed a write that already had its ok.`;
    const risk = riskOfReads(newest.options);
    const isReplaced = trace.steps('promote').length > 0;
    const text = joined([say`<fault>${fault}</fault>`, risk?.text ?? (isReplaced && REPLACED)]);
    return {
      result: 'allowed',
      title: 'A read was stale',
      text,
      risk,
      assumes: [...WRITE_RULES, mayAnswer],
      plain: fault,
    };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client sent a request.' };
  return {
    result: 'fine',
    title: 'Nothing is lost',
    text: say`<settled>Every request is answered, and no write is lost.</settled>`,
    safe: 'No write with an ok is lost.',
    risk: riskIn(world, run),
  };
}

function tellWipe(run: EndedRun): Words | undefined {
  const wiped = run.scenario.processes.find((id) => wipedAt(run, id) >= 0);
  return wiped && say`The algorithm assumes that disks last, but ${wiped} lost its disk.`;
}
