/** The moments of a Lamport clock: how each number comes about, and what the numbers do not say. */

import { leadsTo, messageTo, recentStamps, type StampedEvent } from '../../common/stamped-events.ts';
import { clockNarration } from '../../common/stamped-story.ts';
import { byRank, type Occasion, type Telling, type Trace } from '../../toolkit.ts';
import { onLocal, onReceive, onSend } from '../algorithm/clock.ts';
import * as strings from '../strings.ts';

export const tell = clockNarration(ofStamp);

function ofStamp(stamp: StampedEvent<number>, { past }: Occasion): Telling {
  const { process, value, of, before, received = 0 } = stamp;
  const title = strings.countsTo(process, value);
  if (of === 'send')
    return { text: strings.sendEvent(process, before, value), title: strings.sends(process, value), rule: onSend };
  if (of === 'local')
    return (
      comparison(stamp, past) ?? {
        text: strings.localEvent(process, before, value),
        title,
        rule: onLocal,
        weight: before === 0 ? 'turn' : 'detail',
      }
    );
  if (value <= received) {
    const text = strings.ignoresNumber(process, before, received, value);
    const focus = { fault: { type: 'Message', from: stamp.from, to: process } };
    return { text, title, rule: onReceive, weight: 'harm', focus };
  }
  const relayed = recentStamps<number>(past).filter(
    (one) => one.of === 'receive' && one.process === stamp.from && one.value === received - 1 && received > before,
  );
  return {
    focus: { also: relayed.map(messageTo) },
    text: strings.receiveEvent(process, before, received, value),
    title,
    // Between close numbers, taking the maximum hardly shows.
    weight: Math.abs(received - before) > 1 ? 'key' : 'turn',
  };
}

/** The first event of a process, beside an earlier event elsewhere whose number is not smaller. */
function comparison({ process, event, value, before }: StampedEvent<number>, past: Trace): Telling | undefined {
  const [, other] = before === 0 ? recentStamps<number>(past) : [];
  if (other === undefined || other.value < value || leadsTo(past, other.event, event)) return undefined;
  // A counter that is back at 0 uses its numbers again, so they name no event.
  if (past.steps('stamp').some((id) => id < event && past.lane(id) === past.lane(event))) return undefined;
  const [first = '', second = ''] = byRank([other.process, process]);
  const isEqual = other.value === value;
  const notes = [other.event, event].map((one) => ({ event: one, words: strings.concurrent, tone: 'now' as const }));
  return {
    text: isEqual
      ? strings.equalNumbers(first, second, value)
      : strings.smallerButLater(process, value, other.process, other.value),
    title: isEqual ? strings.equalTitle : strings.smallerTitle,
    weight: 'key',
    focus: { notes },
  };
}
