/** The sentence of the moment: which timestamp a write gets, how long it waits, and when clients may see it. */
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { truetimeServer } from './machine.ts';
import { detailOf } from './messages.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process } = event;
  const prepared = detailOf('prepare', event);
  if (prepared !== undefined) {
    const { key, value, earliest, latest, timestamp } = prepared;
    const hurries = stateIn(truetimeServer, world(), process)?.neverWaits;
    const clock = `The clock of ${process} says ${whole(earliest)} to ${whole(latest)} ms.`;
    return `${clock} ${key}=${value} gets timestamp ${whole(timestamp)}${hurries ? '.' : ' and waits.'}`;
  }
  const committed = detailOf('commit', event);
  if (committed === undefined) return undefined;
  return event.at <= committed.timestamp
    ? `${process} replies before the timestamp of ${committed.key}=${committed.value} has passed. A later write can get a lower one.`
    : `The timestamp of ${committed.key}=${committed.value} has passed on every clock. ${process} replies.`;
}

/** In ms, without the unit. */
function whole(micros: number): string {
  return String(Math.round(micros / 1000));
}
