/** The controller replaces a leader, and shrinks the in-sync replicas. */

import { say } from '#say';
import {
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  silences,
  statesIn,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { broker } from '../algorithm/broker.ts';
import { controller, tracksEligible } from '../algorithm/controller.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { isController } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['cut-at-high-watermark', 'one-round-of-epochs', 'last-replica-standing', 'read-past-watermark'],
  ofFault,
  recoveries: ({ trace, world }) =>
    stepsIn('fence', trace).flatMap(({ at, process, detail: { broker } }) => {
      const past = trace.prefix(trace.countAt(at));
      const election = lastStep('elect', past);
      const change = lastStep('isr', past);
      const step = { at, process, without: [broker] };
      if (election?.at === at)
        return election.detail.from === 'isr' && statesIn(controller, world).every((state) => tracksEligible(state))
          ? {
              ...step,
              text: say`${election.detail.leader} is in sync, so ${process} makes it the leader in place of ${broker}.`,
            }
          : [];
      if (change?.at !== at || change.detail.isr.length === 0 || change.detail.isr.includes(broker)) return [];
      return {
        ...step,
        text: say`${process} takes ${broker} out of the in-sync replicas, so commits no longer wait for it.`,
      };
    }),
};

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { trace, world, hit, hitsOnly } = run;
  const options = statesIn(broker, world)[0]?.settings.options;
  const hasSince = (name: 'elect' | 'isr') => stepsIn(name, trace).some(({ at }) => at >= fault.at);
  if (options === undefined || hasSince('elect')) return undefined;
  if (silences(fault) && isController(fault.process))
    return ifHarmless('Records do not pass through the controller, which only changes the leader and the in-sync set.');
  if (fault.kind === 'wipe') {
    const copies = stepsIn('replicate', trace, { process: fault.process });
    const isRefilled = copies.some(({ at, detail }) => at > fault.at && detail.offset === 0);
    return (
      isRefilled &&
      copies.some(({ at }) => at < fault.at) &&
      say`${fault.process} is only a follower, so it fetches the log again from offset 0.`
    );
  }
  if (fault.kind === 'trigger')
    return fault.timer === 'heartbeat' && 'A heartbeat carries no records, so the broker may send it at any time.';
  if (fault.kind === 'duplicate') return undefined;
  if (!hitsOnly('Fetch', 'FetchResponse') || hasSince('isr')) return undefined;
  const [first = 0] = hit;
  const follower = endsOf(trace, first)[trace.word(first) === 'Fetch' ? 'from' : 'to'];
  const catchesUp = stepsIn('replicate', trace, { process: follower }).some(({ id }) => id > first);
  if (!catchesUp) return undefined;
  if (fault.kind !== 'delay')
    return say`A follower always fetches from the end of its own log, so ${follower} catches up with a later fetch.`;
  if (lastStep('isr', trace)?.detail.isr.includes(follower) === false)
    return ifHarmless(say`${follower} does not count as in sync, so no commit waits for it.`);
  return options.acks === 'all'
    ? harmful('With acks=all, an ack waits for the slowest replica in sync.')
    : ifHarmless(say`With acks=${options.acks}, the producer waits for no follower.`);
}
