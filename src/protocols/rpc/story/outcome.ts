import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { lastStep } from '../algorithm/messages.ts';
import { isCopy } from '../algorithm/server.ts';
import * as strings from '../strings.ts';
import { bookingJobs, extraEntries, ledgerOf } from './work.ts';

export function outcome(_: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const extra = extraEntries(run);
  if (extra > 0) return { result: 'allowed', text: strings.paidTwice(extra) };
  const sent = trace.operations.length;
  if (sent === 0) return undefined;
  if (verdicts.some(({ holds }) => holds === false)) {
    const confirmed = bookingJobs(run);
    const unbooked = confirmed.filter(({ status }) => status !== 'done').length;
    if (unbooked > 0) return { result: 'allowed', text: strings.confirmedNotBooked(unbooked, confirmed.length) };
    if (confirmed.length < sent) return { result: 'allowed', text: strings.unanswered(sent - confirmed.length, sent) };
  }
  const text = lastStep('repeat', trace) ? strings.onceDespiteRetry : strings.eachOnce;
  return {
    result: 'fine',
    text,
    assumes: [isCopy],
    plain: strings.eachOnce,
    safe: strings.noneTwice(ledgerOf(run).length),
  };
}
