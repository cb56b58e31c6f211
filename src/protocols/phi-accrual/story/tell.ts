/** Tells how long the silence is, how long it usually is, and what φ makes of it. */

import { count, inMs, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type OutcomeTelling,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { isDown } from '../../../draw/scene/plot/parts.ts';
import { falseSuspicions, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import { hasDrifted } from '../../common/odd-timeout.ts';
import { hasJustResumed } from '../../common/past-events.ts';
import { detector } from '../algorithm/detector.ts';
import { messageOf, stepOf, stepsIn } from '../algorithm/messages.ts';
import { levelText, subjectAt } from './courses.ts';

/** By this heartbeat the plot shows a rhythm. */
const SETTLED = 7;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const plotted = subjectAt(scenario, event.at);
  if (event.kind === 'receive' && event.from === plotted && messageOf(event)?.payload.number === SETTLED)
    return {
      title: 'Heartbeats arrive',
      text: `${event.process} ${scenario.flaws.includes('forget-intervals') ? 'does not learn' : 'learns'} how regularly the heartbeats of ${plotted} arrive. Each one resets its suspicion φ to 0.`,
      phrases: { settled: 'heartbeats', now: 'suspicion φ' },
    };
  const step = stepOf(event);
  if (step?.name !== 'trust' && step?.name !== 'suspect') return undefined;
  const subject = step.detail.process;
  const { process: observer } = step;
  if (step.name === 'trust' && past.kind(past.cause(event.id)) !== 'receive')
    return {
      title: `${observer} trusts again`,
      text: `φ falls without a heartbeat, so ${observer} trusts ${subject} again.`,
    };
  if (step.name === 'trust')
    return {
      title: `${observer} trusts again`,
      text: `A heartbeat arrives and φ falls, so ${observer} trusts ${subject} again.`,
      phrases: { settled: 'A heartbeat arrives' },
      weight: subject === plotted || !hasJustResumed(past, event.process) ? 'turn' : 'detail',
    };
  const level = stepsIn('phi', past, { process: observer, latest: scenario.processes.length }).findLast(
    ({ detail }) => detail.process === subject,
  )?.detail;
  if (level === undefined) return undefined;
  const isRight = isDown(past, subject, event.at);
  const time = `${inMs(level.elapsed, 0)}${hasDrifted(observer, world()) ? ` by the clock of ${observer}` : ''}`;
  const silent = `silent for ${time}`;
  const sooner =
    isRight && soonerObserver(past, subject, event.at - level.elapsed, level.std, scenario.processes.length);
  if (sooner)
    return {
      title: `${observer} suspects`,
      text: `${sooner} got regular heartbeats, so it noticed the crash first. ${observer} got irregular ones, and suspects only when ${subject} is ${silent}.`,
      phrases: { now: silent },
      weight: 'key',
    };
  const isResumed = hasJustResumed(past, event.process);
  const usual = `usual ${inMs(level.mean, 0)}`;
  const lead = isResumed
    ? `After the pause, ${subject} seems ${silent}.`
    : `${subject} ${isRight ? 'is' : 'seems'} ${silent}, not the ${usual}.`;
  const limit = stateIn(detector, world(), observer)?.options.threshold ?? 0;
  const threshold = `threshold of ${limit}`;
  return {
    title: isRight ? `${observer} suspects` : `${observer} suspects wrongly`,
    text: `${lead} ${levelText(level.phi)} ${level.phi - limit < 0.05 ? 'reaches' : 'passes'} the ${threshold}, so ${observer} ${isRight ? '' : 'wrongly '}suspects a crash.`,
    phrases: { now: silent, fault: threshold, ...(!isResumed && { settled: usual }) },
    weight: subject === plotted ? 'key' : 'turn',
    focus: { missing: { type: 'Heartbeat', from: subject, words: 'no heartbeat' } },
  };
}

/** An observer that has begun to suspect `subject` since `since`, with less than half this deviation. */
function soonerObserver(
  past: Trace,
  subject: string,
  since: number,
  deviation: number,
  latest: number,
): string | undefined {
  return stepsIn('suspect', past, { latest }).find(({ id, at, detail }) => {
    if (detail.process !== subject || at <= since || at === past.at(past.length - 1) || !isDown(past, subject, at))
      return false;
    return 2 * (stepsIn('phi', past, { events: id, latest: 1 })[0]?.detail.std ?? Infinity) < deviation;
  })?.process;
}

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  if (run.verdicts.some(({ holds }) => holds === false)) return undefined;
  const wrong = falseSuspicions(run.trace).length;
  const down = world.processes.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const unnoticed = unnoticedOutcome(opinionsOf(run));
  const isNoticed = down.length > 0 && down.length < world.processes.length && unnoticed === undefined;
  const crashes = down.length === 1 ? `The crash of ${down[0]} is` : `The crashes of ${listOf(down)} are`;
  const noticed = isNoticed ? `${crashes} noticed. ` : '';
  const safe = 'There was no false suspicion.';
  if (wrong === 0) return unnoticed ?? { result: 'fine', title: 'No false suspicion', text: noticed + safe, safe };
  return {
    result: 'harm',
    title: count(wrong, 'false suspicion'),
    text: `${noticed}There ${wrong === 1 ? 'was' : 'were'} ${count(wrong, 'false suspicion')}. A threshold allows that: a long silence looks like a crash.`,
  };
}
