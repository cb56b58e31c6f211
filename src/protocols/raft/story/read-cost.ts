/** What reads pay for consistency when nothing fails: the "else" of PACELC (Abadi 2012). */
import type { Words } from '#say';
import { inMs, meanOf, present, type RunSoFar } from '../../toolkit.ts';
import { lastReceived, payloadAt, stepsIn } from '../algorithm/messages.ts';
import * as reasons from './reason-strings.ts';

/** The average of fewer reads is mostly chance. */
const MIN_READS = 10;

/** For a run without faults, in which each read skipped the log and was served once. */
export function tellReadCost({ scenario, trace }: RunSoFar): Words | undefined {
  if (scenario.faults.length > 0) return undefined;
  const reads = trace.operations.filter(({ op }) => op === 'read');
  const times = reads.flatMap(({ invoke, return: end, status }) =>
    status === 'ok' && end !== null ? end - invoke : [],
  );
  const serves = stepsIn('serve', trace);
  if (times.length < Math.max(MIN_READS, reads.length) || serves.length !== reads.length) return undefined;
  const delayed = serves.filter(({ id }) => !payloadAt('Request', trace, trace.cause(id)));
  const mean = present(meanOf(times), 'mean of reads');
  if (delayed.length === 0) return reasons.readsAtOnce(inMs(mean, 0));
  let waited = 0;
  for (const { id, at, process, detail } of delayed) {
    const request = lastReceived(
      'Request',
      trace.prefix(id),
      ({ from, to }) => from === detail.client && to === process,
    );
    if (!request || !payloadAt('AppendEntriesReply', trace, trace.cause(id))) return undefined;
    waited += at - request.at;
  }
  return reasons.readsWaited(inMs(mean, 0), inMs(mean - waited / reads.length, 0));
}
