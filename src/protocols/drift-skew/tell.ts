/** Tells how far a clock is off, and whether its process allows for that. */
import { lengthText } from '../../core/base/words.ts';
import type { OutcomeTelling, RunSoFar, Telling, TraceEvent, World } from '../../core/sim/define.ts';
import { amount } from '../../draw/scene/clocks/clock-track.ts';
import { detailOf, stepsIn } from './messages.ts';
import { misses } from './monitors.ts';

/** A smaller error is not told, and one below `VISIBLE` is a detail; µs. */
const RIGHT = 50;
const VISIBLE = 10_000;

function offText(error: number): string {
  return `${amount(Math.abs(error))} ${error < 0 ? 'behind' : 'ahead'}`;
}

export function tell(event: TraceEvent): Telling | undefined {
  const { process } = event;
  const reading = detailOf('read', event);
  if (reading === undefined) return undefined;
  const error = reading.wall - event.at;
  if (Math.abs(error) < RIGHT && !misses(reading, event.at)) return undefined;
  const reads = `${process} reads its clock, which is ${offText(error)}.`;
  const half = amount(reading.wall - reading.earliest);
  if (misses(reading, event.at))
    return {
      title: `${process} is too far off`,
      text: `${reads} It allows for only ±${half}, and cannot notice its mistake.`,
      phrases: { fault: `only ±${half}` },
      weight: 'harm',
    };
  return {
    title: `${process} is ${error < 0 ? 'behind' : 'ahead'}`,
    text: `${reads} It cannot know that, so it allows for an error of ±${half}.`,
    weight: Math.abs(error) < VISIBLE ? 'detail' : 'turn',
  };
}

export function outcome({ processes, at }: World, { trace }: RunSoFar): OutcomeTelling | undefined {
  const miss = stepsIn('read', trace).findLast((step) => misses(step.detail, step.at));
  if (miss !== undefined) {
    const { wall, earliest } = miss.detail;
    return {
      result: 'harm',
      title: 'A wrong reading',
      text: `${miss.process} read a clock that was ${offText(wall - miss.at)}, but allowed for only ±${amount(wall - earliest)}. A process cannot see its own clock’s error.`,
      isKey: true,
    };
  }
  const sorted = processes.toSorted((a, b) => a.clock.reading - b.clock.reading);
  const [slow] = sorted;
  const fast = sorted.at(-1);
  if (slow === undefined || fast === undefined) return undefined;
  const gap = fast.clock.reading - slow.clock.reading;
  const end = { result: 'fine', isKey: true, safe: 'No reading was further off than its server allowed for.' } as const;
  if (gap < RIGHT)
    return {
      ...end,
      title: 'The clocks agree',
      text: 'The clocks agree, and every reading was within the error that its server allowed for.',
    };
  const cause =
    fast.clock.drift > 0 && slow.clock.drift < 0
      ? `The clock of ${fast.id} runs fast, and that of ${slow.id} runs slow: that is drift.`
      : `The clock of ${fast.id} is ahead of that of ${slow.id}.`;
  return {
    ...end,
    title: `${amount(gap)} apart`,
    text: `${cause} After ${lengthText(at)} they are ${amount(gap)} apart: that is skew.`,
  };
}
