/** The two costs of a timeout in the whole run: false suspicions, and the time until a crash is noticed. */
import { inMs } from '../../../core/base/words.ts';
import { type EndedRun, type OutcomeTelling, stateIn, type World, withStatus } from '../../../core/sim/define.ts';
import { falseSuspicions, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import { detector } from '../algorithm/detector.ts';
import * as strings from '../strings.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { scenario, trace, verdicts } = run;
  const isStubborn = verdicts.some(({ claim, holds }) => claim === 'trusted-again' && holds === false);
  if (isStubborn && scenario.flaws.includes('never-trust-again'))
    return { result: 'harm', text: strings.neverWithdrawn };
  const spans = opinionsOf(run);
  const mistakes = falseSuspicions(trace).length;
  const late = spans.filter(({ state }) => state === 'late');
  const delay = late.reduce(
    (most, { from, until, after }) => (after === 'down' ? Math.max(most, until - from) : most),
    0,
  );
  // Other spans begin after the crash: at the observer's restart, or at a delayed heartbeat.
  const isLongest = late.every(({ before = 'up', from, until }) => before === 'up' && until - from <= delay);
  const noticed = delay > 0 && isLongest ? `${strings.noticedWithin(inMs(delay, 0))} ` : '';
  if (mistakes > 0) {
    if (verdicts.some(({ holds }) => holds === false)) return undefined;
    const isTampered =
      scenario.flaws.length > 0 || scenario.faults.some(({ kind }) => kind === 'trigger' || kind === 'drift');
    return { result: 'harm', text: noticed + (isTampered ? strings.mistakeCount : strings.mistakes)(mistakes) };
  }
  const unnoticed = late.find(({ after }) => after === undefined);
  if (unnoticed && scenario.flaws.includes('wait-for-first')) {
    const { observer, subject, from, until } = unnoticed;
    const state = stateIn(detector, world, observer);
    if (
      withStatus(world, 'up', [observer]).length > 0 &&
      state?.style === 'heartbeat' &&
      state.peers[subject]?.arrivals === 0 &&
      until - from > state.timeout
    )
      return {
        result: 'harm',
        text: strings.neverHeard(observer, subject),
        isKey: true,
        focus: { missing: { type: 'Heartbeat', from: subject, to: observer } },
      };
  }
  return unnoticedOutcome(spans) ?? { result: 'fine', text: noticed + strings.noMistake, safe: strings.noMistake };
}
