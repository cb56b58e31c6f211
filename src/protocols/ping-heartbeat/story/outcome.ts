/** The two costs of a timeout in the whole run: false suspicions, and the time until a crash is noticed. */
import { inMs, joined } from '../../../core/base/words.ts';
import { type EndedRun, type OutcomeTelling, stateIn, type World } from '../../../core/sim/define.ts';
import { falseSuspicions, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import { detector, pongSettles, restartsTimeout } from '../algorithm/detector.ts';
import * as strings from '../strings.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const broken = run.verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
  if (broken.includes('trusted-again')) return { result: 'harm', text: strings.neverWithdrawn };
  const spans = opinionsOf(run);
  const late = spans.filter(({ state }) => state === 'late');
  const unheard = late.find(
    ({ after, observer, subject }) => !after && stateIn(detector, world, observer)?.peers[subject]?.arrivals === 0,
  );
  if (unheard && broken.includes('completeness')) {
    const { observer, subject } = unheard;
    const missing = { type: ['Heartbeat', 'Pong'], from: subject, to: observer };
    return { result: 'harm', text: strings.neverHeard(observer, subject), isKey: true, focus: { missing } };
  }
  if (broken.length > 0) return undefined;
  const delay = late.reduce((most, one) => (one.after === 'down' ? Math.max(most, one.until - one.from) : most), 0);
  // Other spans begin after the crash: at the observer's restart, or at a delayed heartbeat.
  const isLongest = late.every(({ before = 'up', from, until }) => before === 'up' && until - from <= delay);
  const noticed = delay > 0 && isLongest && strings.noticedWithin(inMs(delay, 0));
  const mistakes = falseSuspicions(run.trace).length;
  if (mistakes > 0)
    return {
      result: 'harm',
      text: joined([noticed, strings.mistakes(mistakes)]),
      assumes: [pongSettles, restartsTimeout],
      plain: joined([noticed, strings.mistakeCount(mistakes)]),
    };
  const safe = strings.noMistake;
  return unnoticedOutcome(spans) ?? { result: 'fine', text: joined([noticed, safe]), safe };
}
