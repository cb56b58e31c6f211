/** The sentence of the moment. */
import { say } from '#say';
import { narration } from '../../toolkit.ts';
import type { messages, Refusal, steps } from '../algorithm/messages.ts';
import { ofFailure, ofOrder, ofOverwrite, ofPush, ofSuccess } from './tell-append.ts';
import { ofGiveUp, ofResult, ofRetry } from './tell-client.ts';
import * as master from './tell-master.ts';

const REFUSALS: Readonly<Record<Refusal, string>> = {
  'no lease': 'holds no valid lease',
  'no data': 'does not have the pushed data in memory',
  'wrong version': 'does not have the version that the request names',
};

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    locate: master.ofLocate,
    grant: master.ofGrant,
    lease: master.ofLease,
    wait: master.ofWait,
    suspect: master.ofSuspect,
    relist: master.ofRelist,
    adopt: master.ofAdopt,
    stale: master.ofStale,
    buffer: ofPush,
    order: ofOrder,
    write: ofOverwrite,
    acknowledge: ofSuccess,
    fail: ofFailure,
    refuse: ({ who, detail }) => ({
      text: say`${who} ${REFUSALS[detail.reason]}, so it refuses the request of ${detail.sender}.`,
      plain: say`${who} refuses the request of ${detail.sender}.`,
      title: `${who} refuses`,
      why: say`It ${REFUSALS[detail.reason]}.`,
      focus: { chain: 1 },
    }),
    retry: ofRetry,
  },
  events: { step: ofGiveUp, respond: ofResult, timer: master.ofForcedExpiry },
});
