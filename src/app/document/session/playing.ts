/** How a run starts, and how Back and Next move through it. */

import * as strings from '#strings/moments.ts';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { stepMessage } from '../../../store/message-steps.ts';
import { seekKeyMoment, seekMoment, stepMoment } from '../../../store/stepping.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { staticPageAge } from '../../base/browser/static-page.ts';
import { noteInput } from './input-notes.ts';
import { session } from './session.ts';

const REDUCED_MOTION = '(prefers-reduced-motion: reduce)';

export function allowsMotion(): boolean {
  return globalThis.matchMedia?.(REDUCED_MOTION).matches === false;
}

export function watchMotion(onChange: () => void): void {
  globalThis.matchMedia?.(REDUCED_MOTION).addEventListener('change', onChange);
}

/**
 * Plays the run that was just opened. With reduced motion it goes to the key moment instead. `shows` is the length of
 * time that the timeline then shows.
 */
export function startRun(shows?: Micros, pausesAtEnd = true): void {
  session.start({ readMs: staticPageAge(), pausesAtEnd });
  if (!allowsMotion()) goToKeyMoment(shows);
}

export function goToKeyMoment(shows?: Micros, keyAt?: TrueTime): void {
  session.stop();
  void schedule(seekKeyMoment(session, shows, keyAt), { priority: 'high' });
}

/** Goes to the moment that a link names, counted from 1. */
export function openAtMoment(number: number, shows?: Micros): void {
  void schedule(seekMoment(session, number, shows), { priority: 'high' }).then((exists) => {
    if (!exists) noteInput({ warnings: [{ path: '', message: strings.noSuchMoment(number) }] });
  });
}

export function goToMoment(direction: 1 | -1, span?: TimeSpan): void {
  void schedule(stepMoment(session, direction, { plays: allowsMotion(), span }), { priority: 'high' });
}

export function goToMessage(span?: TimeSpan): void {
  void schedule(stepMessage(session, span), { priority: 'high' });
}

/** At the end of `span`, playing starts again from its beginning. */
export function togglePlaying(span?: TimeSpan): void {
  const { playing, cursor } = session.getState();
  if (playing) return session.pause();
  if (span !== undefined && cursor >= span.to) session.seek(span.from);
  session.play(span && { at: span.to });
}
