/** The controller replaces a leader, and shrinks the in-sync replicas. */
import type { Tolerance } from '../../../core/sim/define.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('fence', trace).flatMap(({ at, process, detail: { broker } }) => {
      const past = trace.prefix(trace.countAt(at));
      const election = lastStep('elect', past);
      const change = lastStep('isr', past);
      const step = { at, process, without: [broker] };
      if (election?.at === at)
        return election.detail.from === 'isr'
          ? {
              ...step,
              text: `${election.detail.leader} is in sync, so ${process} makes it the leader in place of ${broker}.`,
            }
          : [];
      if (change?.at !== at || change.detail.isr.length === 0 || change.detail.isr.includes(broker)) return [];
      return {
        ...step,
        text: `${process} takes ${broker} out of the in-sync replicas, so commits no longer wait for it.`,
      };
    }),
};
