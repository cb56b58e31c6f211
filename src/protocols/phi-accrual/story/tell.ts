/** Tells how long the silence is, how long it usually is, and what φ makes of it. */

import { say } from '#say';
import { hasDrifted } from '../../common/odd-timeout.ts';
import { hasJustResumed } from '../../common/recent-history.ts';
import type { AtArrival, AtStep, ProcessId, Telling } from '../../toolkit.ts';
import { inMs, isDown, narration, PersistentVector, stateIn, whySilent } from '../../toolkit.ts';
import { detector, expectedOf, ignoresSilence, suspects, windowSize } from '../algorithm/detector.ts';
import { phi } from '../algorithm/formula.ts';
import { type About, type Heartbeat, lastStep, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { levelText, subjectAt } from '../figures/courses.ts';

/** By this heartbeat the chart shows a rhythm. */
const SETTLED = 7;

export const tell = narration<typeof messages, typeof steps>({
  steps: { trust: ofTrust, suspect: ofSuspicion },
  arrivals: { Heartbeat: (at) => ofLearntGap(at) ?? ofRhythm(at) },
});

function ofRhythm({ who, from, payload, event, scenario, departed }: AtArrival<Heartbeat>): Telling | undefined {
  if (payload.number !== SETTLED || from !== subjectAt(scenario, event.at)) return undefined;
  return {
    title: 'Heartbeats arrive',
    text: say`${who} ${departed(windowSize, who) ? 'does not learn' : 'learns'} how regularly the <settled>heartbeats</settled> of ${from} arrive. Each one resets its <now>suspicion φ</now> to 0.`,
  };
}

/** A silence ends without a suspicion, and would have caused one without the long gaps before it. */
function ofLearntGap({ who, from, past, world, isOriginal }: AtArrival<Heartbeat>): Telling | undefined {
  if (!isOriginal || stepsIn('suspect', past, { process: who, latest: 1 }).length === 0) return undefined;
  const checks = stepsIn('phi', past, { process: who, latest: past.lanes.length });
  const level = checks.findLast(({ detail }) => detail.process === from)?.detail;
  const state = level && level.elapsed > level.mean ? stateIn(detector, world(), who) : undefined;
  const peer = state?.peers[from];
  if (!level || !state || !peer) return undefined;
  const { period, threshold, model } = state.options;
  const gaps = peer.intervals.slice(0);
  const gap = gaps.at(-1) ?? 0;
  const usual = gaps.filter((one) => one <= 2 * period);
  if (level.phi >= threshold || gap < level.elapsed || gap <= 2 * period || usual.length === 0) return undefined;
  const unlearnt = { ...state, peers: { [from]: { ...peer, intervals: PersistentVector.of(usual) } } };
  if (gaps.length - usual.length < 2 || phi(model, level.elapsed, expectedOf(unlearnt, from)) < threshold)
    return undefined;
  return {
    title: 'A long gap was learnt',
    text: say`${from} seemed <now>silent for ${inMs(gap, 0)}</now>, but ${who} did not suspect it. ${who} has learnt from earlier long gaps, so φ stayed below ${threshold}.`,
    weight: 'key',
  };
}

function ofTrust({ who, event, detail, scenario, past }: AtStep<About>): Telling {
  const isAside = detail.process !== subjectAt(scenario, event.at) && hasJustResumed(past, who);
  const cause = past.kind(past.cause(event.id)) === 'receive' ? say`A heartbeat arrives and φ falls` : 'φ falls';
  const text = say`${cause}, so ${who} trusts ${detail.process} again.`;
  return {
    title: `${who} trusts again`,
    text,
    assumes: [suspects],
    plain: say`${who} trusts ${detail.process} again.`,
    weight: isAside ? 'detail' : 'turn',
  };
}

function ofSuspicion(at: AtStep<About>): Telling | undefined {
  const { who, event, scenario, past, world, decided } = at;
  const subject = at.detail.process;
  // One check decides about all peers, so the level comes from the step before this one.
  const level = lastStep('phi', past)?.detail;
  const limit = decided(suspects)?.facts.threshold;
  if (level === undefined || limit === undefined) return undefined;
  const isRight = isDown(past, subject, event.at);
  const now = say`silent for ${inMs(level.elapsed, 0)}${hasDrifted(who, world()) ? say` by the clock of ${who}` : ''}`;
  const assuming = {
    ...whySilent(at, [subject]),
    assumes: [suspects, windowSize, ignoresSilence],
    plain: say`${subject} ${isRight ? 'is' : 'seems'} ${now}, and ${who} ${isRight ? '' : 'wrongly '}suspects a crash.`,
  };
  if (!isRight && hasJustResumed(past, who)) {
    const text = say`${who} was paused itself, so ${subject} seems <now>${now}</now>, and ${who} wrongly suspects a crash.`;
    const weight = subject === subjectAt(scenario, event.at) ? 'key' : 'turn';
    return { ...assuming, title: `${who} suspects wrongly`, text, weight };
  }
  const sooner = isRight && soonerObserver(at, event.at - level.elapsed, level.std);
  if (sooner) {
    const text = say`${sooner} got regular heartbeats, so it noticed the crash first. ${who} got irregular ones, and suspects only when ${subject} is <now>${now}</now>.`;
    return { ...assuming, title: `${who} suspects`, text, weight: 'key' };
  }
  const pause = stateIn(detector, world(), who)?.options.acceptablePause ?? 0;
  const settled = say`usual ${inMs(level.mean - pause, 0)}`;
  const allowed = pause > 0 ? say` plus an acceptable pause of ${inMs(pause, 0)}` : '';
  const fault = say`threshold of ${limit}`;
  return {
    ...assuming,
    title: isRight ? `${who} suspects` : `${who} suspects wrongly`,
    text: say`${subject} ${isRight ? 'is' : 'seems'} <now>${now}</now>, not the <settled>${settled}</settled>${allowed}. ${levelText(level.phi)} ${level.phi - limit < 0.05 ? 'reaches' : 'passes'} the <fault>${fault}</fault>, so ${who} ${isRight ? '' : 'wrongly '}suspects a crash.`,
    weight: subject === subjectAt(scenario, event.at) ? 'key' : 'turn',
    focus: { missing: { type: 'Heartbeat', from: subject, words: 'no heartbeat' } },
    // With more peers, the check's last decision may be about another one.
    rule: scenario.processes.length === 2 ? suspects : undefined,
  };
}

/** An observer that has begun to suspect the same process since `since`, with less than half this deviation. */
function soonerObserver(
  { event, detail, past }: AtStep<About>,
  since: number,
  deviation: number,
): ProcessId | undefined {
  return stepsIn('suspect', past, { since }).find(({ id, at, detail: { process } }) => {
    if (process !== detail.process || at <= since || at === event.at || !isDown(past, process, at)) return false;
    return 2 * (stepsIn('phi', past, { events: id, latest: 1 })[0]?.detail.std ?? Infinity) < deviation;
  })?.process;
}
