/** Why a payment is booked once despite a fault. */
import type { Words } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import { type Incident, isServer, type ProcessId, reasonTable, type Scenario, type Tolerance } from '../../toolkit.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { bookingJobs, extraEntries } from './work.ts';

type Run = Incident<typeof messages, typeof steps>;

const isBroker = (id: ProcessId, { processes }: Scenario): boolean => id === brokerOf(processes);

export const tolerance: Tolerance = {
  despite: ['no-key', 'key-in-memory', 'answer-first', 'broker-in-memory', 'no-retry'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { provided: (run) => !hasWipe(run.scenario.faults) && extraEntries(run) === 0 },
    {
      provided: (run) =>
        bookingJobs(run).filter(({ status }) => status === 'done').length >= run.trace.operations.length,
    },
    when({ on: 'crash', process: isBroker })
      .and(isRetried)
      .harmful(({ process }) => strings.waitsForBroker(process)),
    when({ on: 'crash', process: isServer, unless: ['broker-in-memory'] })
      .and(({ earlier }) => earlier('keep').length > earlier('taken').length)
      .tolerated(tellKept),
    when({ on: 'loss', types: ['Deliver', 'Ack'], unless: ['broker-in-memory'] }).tolerated(tellKept),
    when({ on: 'duplicate', types: ['Publish'], unless: ['no-key'] }).tolerated(({ to }) => strings.storesOnce(to)),
    when({ on: ['crash', 'cut', 'isolate', 'partition'], unless: ['no-key', 'key-in-memory'] })
      .and(isRetried)
      .tolerated(strings.retriesSafely),
  ]),
};

function tellKept({ scenario: { processes } }: Run): Words | undefined {
  const broker = brokerOf(processes);
  return broker && strings.keepsForServer(broker, serverOf(processes));
}

/** Whether a client later repeats a payment of which the fault hits a message from or to it. */
function isRetried({ hit, later }: Run): boolean {
  return hit().some(({ id, from, to, payload }) => {
    const retries = [...later('retry', from), ...later('retry', to)].filter((one) => one.id > id);
    return 'request' in payload && retries.some(({ detail }) => detail.request === payload.request);
  });
}
