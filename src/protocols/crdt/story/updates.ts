/** The latest updates and the latest merge, for sentences and the scene. */
import { type MessageQuery, type ProcessState, stateOf, type Trace } from '../../toolkit.ts';
import type { Data, Update } from '../algorithm/data.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';

/** Only so many of the latest updates are searched, and so many of their requests are drawn. */
const RECENT = 16;
const MAX_DRAWN = 3;

export function recentUpdates(trace: Trace): readonly Update[] {
  return stepsIn('update', trace, { latest: RECENT }).map(({ detail }) => detail.update);
}

/** The clients' requests for the latest updates that match. */
export function requestsOf(past: Trace, matches: (update: Update) => boolean): readonly MessageQuery[] {
  return stepsIn('update', past, { latest: RECENT })
    .filter(({ detail }) => matches(detail.update))
    .slice(-MAX_DRAWN)
    .map(({ id }) => {
      const arrival = past.cause(id);
      const where = ({ request }: { readonly request: number }): boolean =>
        request === payloadAt('Request', past, arrival)?.request;
      return { type: 'Request', from: past.lanes[past.from(arrival)], where };
    });
}

export interface Merge {
  readonly own: Data;
  readonly arrived: Data;
}

/** The two states that a replica has merged, if that is the last thing it did. */
export function lastMerge({ snapshotBefore, lastEvent }: ProcessState): Merge | undefined {
  const own = snapshotBefore && stateOf(replica, snapshotBefore)?.data;
  // The payload of a State is its sender's data.
  return own && lastEvent?.type === 'State' ? { own, arrived: lastEvent.payload as Data } : undefined;
}
