/** The moments of vector clocks: how each vector comes about. */

import { say, type Words } from '#say';
import { leadsTo, recentStamps, type StampedEvent, sentBy } from '../../common/stamped-events.ts';
import { clockNarration } from '../../common/stamped-story.ts';
import { type AtEvent, clockText, type Occasion, partitionedLinks, type Telling, type Trace } from '../../toolkit.ts';
import { onLocal, onReceive, onSend, sentStamp } from '../algorithm/clock.ts';

export type Stamp = StampedEvent<readonly number[]>;

export const tell = clockNarration(ofStamp, ofPartitionEnd);

function ofStamp(stamp: Stamp, { past, decided }: Occasion): Telling {
  const { process, event, value, of, before, received = [] } = stamp;
  const had = clockText(before);
  const now = clockText(value);
  if (of === 'local')
    return (
      ofTwoSteps(stamp, past) ?? {
        text: say`${process} had ${had}. A local step adds 1 to its own counter: <now>${now}</now>.`,
        title: `${process} counts`,
        rule: onLocal,
      }
    );
  if (of === 'send')
    return {
      text: say`${process} had ${had}. A send adds 1 to its own counter. The message carries <now>${now}</now>.`,
      title: `${process} sends`,
      rule: onSend,
    };
  const isCopy = past.copy(past.cause(event)) > 1;
  const isCounted = !decided(onReceive)?.departs;
  if (isCounted && received.every((count, at) => count <= (before[at] ?? 0)))
    return {
      text: say`${process} had ${had}. The ${isCopy ? 'duplicate' : 'message'} says ${clockText(received)}: nothing new. Only its own counter grows: <now>${now}</now>.`,
      title: 'Old news',
      weight: isCopy ? 'key' : 'turn',
    };
  const larger = (said: Words) =>
    say`${process} had ${had}. The message says ${said}. ${process} takes the larger of each`;
  const title = `${process} receives`;
  return isCounted
    ? { text: say`${larger(clockText(received))} and adds 1 to its own: <now>${now}</now>.`, title, weight: 'key' }
    : {
        text:
          now === clockText(received)
            ? say`${process} receives <now>${now}</now>, but <fault>does not count this event</fault>. Send and receive have the same vector, so their order is lost.`
            : say`${larger(say`<now>${clockText(received)}</now>`)}, but <fault>does not count this event</fault>: ${now}.`,
        title,
        rule: onReceive,
        assumes: [sentStamp],
        weight: 'harm',
        focus: {
          notes: [
            { event: sentBy(past, event) ?? event, words: 'send', tone: 'now' },
            { event, words: 'not counted', tone: 'fault' },
          ],
        },
      };
}

/** Local steps of two processes at one instant. */
function ofTwoSteps(stamp: Stamp, past: Trace): Telling | undefined {
  const [, other] = recentStamps<readonly number[]>(past);
  if (other?.of !== 'local' || other.process === stamp.process || past.at(other.event) < past.at(stamp.event))
    return undefined;
  return {
    text: say`${other.process} and ${stamp.process} take a local step. Each adds 1 to its own counter: ${clockText(other.value)} and ${clockText(stamp.value)}.`,
    title: 'Two local steps',
    covers: (fault) => fault.kind === 'trigger' && fault.process === other.process && fault.timer === 'local',
  };
}

/** Both by their vectors and in truth: a forgotten vector makes the two differ. */
export function areConcurrent(trace: Trace, a: Stamp, b: Stamp): boolean {
  const isAhead = (one: Stamp, other: Stamp) => one.value.some((count, at) => count > (other.value[at] ?? 0));
  return isAhead(a, b) && isAhead(b, a) && !leadsTo(trace, a.event, b.event) && !leadsTo(trace, b.event, a.event);
}

/** The counter in which a vector is furthest ahead of a concurrent one. */
function leadText({ value }: Stamp, other: Stamp): string {
  const leads = value.map((count, at) => count - (other.value[at] ?? 0));
  const index = leads.indexOf(Math.max(...leads));
  return `ahead in counter ${index + 1}: ${value[index]} > ${other.value[index]}`;
}

/** When a partition ends, compares the latest events of two sides. They may be concurrent without it too. */
function ofPartitionEnd({ event, scenario, past }: AtEvent<'fault'>): Telling | undefined {
  if (event.phase !== 'end' || scenario.faults[event.fault]?.kind !== 'partition') return undefined;
  if (partitionedLinks(scenario, event.at).size > 0) return undefined;
  const parted = partitionedLinks(scenario, event.at - 1);
  const [last, ...earlier] = recentStamps<readonly number[]>(past);
  if (last === undefined) return undefined;
  const isAcross = ({ process }: Stamp) =>
    parted.has(`${process}-${last.process}`) || parted.has(`${last.process}-${process}`);
  const other = earlier.find((one) => isAcross(one) && areConcurrent(past, one, last));
  if (other === undefined) return undefined;
  const now = clockText(last.value);
  const fault = clockText(other.value);
  return {
    text: say`The partition ends. <fault>${fault}</fault> on one side and <now>${now}</now> on the other are concurrent: each is ahead in some counter.`,
    title: 'The partition ends',
    weight: 'key',
    focus: {
      notes: [
        { event: last.event, words: leadText(last, other), tone: 'now' },
        { event: other.event, words: leadText(other, last), tone: 'fault' },
      ],
    },
  };
}
