/** The sentence of the moment: which write gets which timestamp, and which one is lost for it. */
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { stampText, stepOf } from './messages.ts';
import { replica } from './replica.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process, name, detail } = step;
  if (name === 'accept') {
    const { key, value, stamp } = detail;
    return `${process} accepts ${key}=${value}. Its timestamp is ${stampText(stamp)}.`;
  }
  const { key, value } = detail;
  const kept = stateIn(replica, world(), process)?.store.get(key);
  return kept === undefined
    ? undefined
    : `${process} keeps ${key}=${kept.value}, which has the latest timestamp: ${stampText(kept.stamp)}. It discards ${key}=${value}.`;
}
