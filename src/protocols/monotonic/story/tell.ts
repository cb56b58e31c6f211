/** Tells what a job took on either clock, and when the time of day is set. */

import { say } from '#say';
import type { AtEvent, AtStep, FoundStep, Telling, Trace } from '../../toolkit.ts';
import { courseOf, heightAt, inMs, lengthText, narration } from '../../toolkit.ts';
import type { Measured, messages, steps } from '../algorithm/messages.ts';
import { correctionOf } from '../algorithm/process.ts';

/** Smaller differences are not told, and those below `VISIBLE` are details; µs. */
export const SAME = 1000;
const VISIBLE = 10_000;
/** The start of a job is looked for within this many times its measured length. */
const SLOWEST = 100;

export function durationText(micros: number): string {
  return inMs(micros, 0).replace('-', '−');
}

export function isMismeasured({ wall, monotonic }: Measured): boolean {
  return Math.abs(wall - monotonic) >= SAME;
}

type Job = Pick<FoundStep<Measured>, 'process' | 'at' | 'detail'>;

/** How long a job took in true time, µs. */
export function trueLength(trace: Trace, { process, at, detail }: Job): number {
  const course = courseOf(trace, process, at, at - SLOWEST * detail.monotonic);
  const began = (course.at(-1)?.monotonic ?? 0) - detail.monotonic;
  return (
    at -
    heightAt(
      course.map((point) => [point.monotonic, point.at]),
      began,
    )
  );
}

export function hasDrifted(trace: Trace, job: Job): boolean {
  return Math.abs(trueLength(trace, job) - job.detail.monotonic) >= VISIBLE;
}

function ofDrift(job: Job, past: Trace): Telling | undefined {
  if (!hasDrifted(past, job)) return undefined;
  const real = trueLength(past, job);
  const fault = say`Both measure ${durationText(job.detail.monotonic)}`;
  return {
    title: 'Both clocks are wrong',
    text: say`The two clocks of ${job.process} share one quartz, which ran ${real < job.detail.monotonic ? 'fast' : 'slow'}. <fault>${fault}</fault> for a job that really took ${durationText(real)}.`,
    weight: 'key',
  };
}

export const tell = narration<typeof messages, typeof steps>({
  steps: { adjust: ofAdjustment, measured: ofJob },
  events: { clock: ofSkew },
});

function ofSkew({ who, event, scenario, past }: AtEvent<'clock'>): Telling | undefined {
  const fault = event.reason === 'skew' ? scenario.faults[past.subject(past.cause(event.id))] : undefined;
  if (fault?.kind !== 'skew') return undefined;
  return {
    title: 'The clock is set',
    text: say`Somebody <now>sets the time of day</now> of ${who} ${fault.by < 0 ? 'back' : 'forward'} by ${lengthText(Math.abs(fault.by))}. Its monotonic clock runs on.`,
  };
}

function ofAdjustment({ who, scenario, detail: { by } }: AtStep<{ readonly by: number }>): Telling | undefined {
  if (Math.abs(by) < SAME) return undefined;
  const jump = say`jumps ${by < 0 ? 'back' : 'forward'}`;
  return {
    title: `The clock ${jump}`,
    text: say`${who} sets its time of day by the reply of ${scenario.processes[0]}: it <now>${jump}</now> by ${inMs(Math.abs(by), 0)}.`,
    despite: [correctionOf],
    weight: Math.abs(by) < VISIBLE ? 'detail' : 'turn',
  };
}

function ofJob({ who: process, event, detail: job, scenario, past }: AtStep<Measured>): Telling | undefined {
  const { processes, faults } = scenario;
  const right = durationText(job.monotonic);
  if (job.tooLong && !isMismeasured(job))
    return {
      title: 'A job times out',
      text: say`Both clocks say that a job of ${process} took ${right}, which is longer than its timeout.`,
      weight: 'key',
    };
  if (!isMismeasured(job))
    return process === processes[1]
      ? (faults.some(({ kind }) => kind === 'drift') && ofDrift({ process, at: event.at, detail: job }, past)) || {
          title: 'Both clocks agree',
          text: say`Both clocks say that a job of ${process} took <settled>${right}</settled>.`,
        }
      : undefined;
  const set = job.wall < job.monotonic ? 'set back' : 'set forward';
  const wrong = say`seems to take ${durationText(job.wall)}`;
  return {
    title: job.wall < 0 ? 'A negative duration' : 'A wrong duration',
    text: say`The time of day of ${process} was <now>${set}</now> during a job, so the job <fault>${wrong}</fault>${job.tooLong && job.duration === job.wall ? ' and times out' : ''}. The monotonic clock never jumps: it <settled>measures ${right}</settled>.`,
    weight: job.wall < 0 ? 'harm' : Math.abs(job.wall - job.monotonic) < VISIBLE ? 'detail' : 'key',
  };
}
