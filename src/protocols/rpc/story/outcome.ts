import { wipedAt } from '../../common/past-events.ts';
import { type EndedRun, joined, type OutcomeTelling, type Risk, type World } from '../../toolkit.ts';
import { brokerOf } from '../algorithm/cast.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { isCopy } from '../algorithm/server.ts';
import { consumed } from '../claims/liveness.ts';
import * as strings from '../strings.ts';
import { bookingJobs, extraEntries } from './work.ts';

export function outcome(_: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const extra = extraEntries(run);
  if (extra > 0) return { result: 'allowed', text: extra === 1 ? strings.paidTwice : strings.paidTooOften(extra) };
  const sent = trace.operations.length;
  if (sent === 0) return undefined;
  if (verdicts.some(({ holds }) => holds === false)) {
    const confirmed = bookingJobs(run);
    const unbooked = confirmed.filter(({ status }) => status !== 'done').length;
    if (unbooked > 0) return { result: 'allowed', text: strings.confirmedNotBooked(unbooked) };
    if (confirmed.length < sent)
      return { result: 'allowed', text: joined([strings.withoutReply(sent - confirmed.length), strings.cannotKnow]) };
  }
  const text = lastStep('repeat', trace) ? strings.onceDespiteRetry : strings.eachOnce;
  return {
    result: 'fine',
    text,
    assumes: [isCopy],
    plain: strings.eachOnce,
    safe: strings.noneTwice,
    risk: riskIn(run),
  };
}

/** The broker's promise rests on its disk. A disk that is lost before the first payment has held nothing. */
function riskIn(run: EndedRun): Risk | undefined {
  const broker = brokerOf(run.scenario.processes);
  const [first] = stepsIn('keep', run.trace);
  if (broker === undefined || first === undefined || wipedAt(run, broker) <= first.at) return undefined;
  return { text: strings.mayLoseQueue(broker), damage: consumed.id };
}
