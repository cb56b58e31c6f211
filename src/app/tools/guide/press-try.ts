/** Applies one of the guide's "Things to try", and plays the run from just before the first difference. */

import * as strings from '#strings/guide.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { ignoreAbort, schedule } from '../../../scheduling/scheduler.ts';
import { seekKeyMoment } from '../../../store/stepping.ts';
import { getOpen } from '../../document/open/open.ts';
import { playToDecision, showDecision } from '../../document/session/hide-result.ts';
import { allowsMotion } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { revealPicture } from '../../player/picture/reveal-aside.ts';
import { applyChange, isApplied, reversed } from './change.ts';
import { findFirstDifference } from './first-difference.ts';
import { scenarioAfter, type Try } from './tries.ts';

/** Playing starts this share of the timeline's width before the difference. */
const LEAD = 1 / 20;

/** Makes one undoable edit, which reverts the try if it is already applied. `label` names the edit. After a guess, the run stops at `decidedAt`. */
export function pressTry(pressed: Try, tries: readonly Try[], label: string, decidedAt?: TrueTime): void {
  const before = session.getState().simulation;
  const step = { isExact: true, tried: tries.indexOf(pressed) };
  if (isApplied(before.scenario, pressed)) {
    session.edit((scenario) => applyChange(scenario, reversed(pressed)), strings.takeBack(label), step);
    return;
  }
  session.edit((scenario) => scenarioAfter(scenario, pressed, tries), label, step);
  const now = session.getState().simulation;
  if (isSameScenario(now.scenario, before.scenario)) return; // refused, with a notice
  session.stop();
  if (useUi.getState().isStepwise) session.seek(0);
  if (!getOpen().isPresenting) session.hideResult(decidedAt);
  // On a phone the tries are below the picture.
  revealPicture();
  // Comparing a long run takes a while. Cancel if the user edits, seeks or plays in the meantime.
  const { cursor } = session.getState();
  const search = new AbortController();
  const stop = session.subscribeWithPlayhead(() => {
    const state = session.getState();
    if (!isSameScenario(state.simulation.scenario, now.scenario) || state.playing || state.cursor !== cursor)
      search.abort();
  });
  schedule(findFirstDifference(before, now), { priority: 'high', signal: search.signal })
    .then((difference) => playFrom(difference, decidedAt), ignoreAbort)
    .finally(stop);
}

function playFrom(difference: TrueTime | undefined, decidedAt: TrueTime | undefined): void {
  if (difference === undefined) return session.showResult();
  if (useUi.getState().isStepwise) return session.seek(difference - 1);
  if (!allowsMotion()) {
    session.seek(difference);
    return skipToResult(decidedAt);
  }
  const { from, to } = session.getState().window;
  session.seek(difference - (to - from) * LEAD);
  if (decidedAt === undefined) session.play();
  else playToDecision(decidedAt);
}

export function skipToResult(decidedAt?: TrueTime): void {
  if (decidedAt !== undefined) return showDecision(decidedAt);
  session.stop();
  session.showResult();
  void schedule(seekResult(), { priority: 'high' });
}

/** The key moment, or else the end: a key moment that has passed may be one that the try did not change. */
function* seekResult(): Pieces {
  const { cursor } = session.getState();
  const key = yield* seekKeyMoment(session);
  if (key !== undefined && key < cursor) session.seek(session.getState().simulation.scenario.duration);
}
