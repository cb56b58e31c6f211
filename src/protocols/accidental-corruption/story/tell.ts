/** The sentence of the moment: what a server said, and which check it passed or failed. */

import { count, inMs, listOf, roundedLength, timeText } from '../../../core/base/words.ts';
import type { Scenario, StepsOf, Telling, Trace, TraceEvent } from '../../../core/sim/define.ts';
import { stepOf, type steps, toldText } from '../algorithm/messages.ts';
import { isOutOfBound } from '../claims/claims.ts';
import { lastRound } from './readings.ts';
import { whyUndecided } from './work.ts';

export function tell(event: TraceEvent, _world: unknown, scenario: Scenario, past: Trace): Telling | undefined {
  const { process = '' } = event;
  if (event.kind === 'timer' && event.timer === 'interval') {
    const now = `asks ${count(scenario.processes.length - 1, 'server')} for the time`;
    return { text: `${process} ${now}.`, title: `${process} asks`, phrases: { now } };
  }
  const begun = event.kind === 'fault' && event.phase === 'begin' ? scenario.faults[event.fault] : undefined;
  if (begun?.kind === 'corrupt' && begun.behaviour === 'flip-bit')
    return { text: `From now on, the answers of ${begun.process} are damaged on the way.`, title: 'Damage begins' };
  const step = stepOf(event);
  switch (step?.name) {
    case 'reject': {
      const { server, reason, time } = step.detail;
      const isDamaged = reason === 'checksum';
      const { at, clock = at } = event;
      if (!isDamaged && Math.abs(clock - at) > Math.abs(time - at))
        return {
          text: `${process} rejects the answer of ${server} as implausible. But its own clock is ${inMs(Math.abs(clock - at), 0)} wrong.`,
          title: 'Judged by a wrong clock',
          weight: 'key',
        };
      const fault = isDamaged ? 'A bit flips' : `says that its clock reads ${toldText(time)}`;
      const now = `${process} rejects the answer`;
      return {
        text: isDamaged
          ? `${fault} on the way from ${server} and changes the time. The checksum no longer matches, so ${now}.`
          : `${server} ${fault}. The checksum matches, but that time is not plausible, so ${now}.`,
        title: isDamaged ? 'The checksum fails' : 'Out of range',
        weight: 'key',
        phrases: { fault, now },
        focus: { chain: 1, fault: { type: 'Time', from: server } },
      };
    }
    case 'undecided':
      return {
        text: `${whyUndecided(step.detail.answers, scenario)} ${process} accepts no time.`,
        title: 'No majority',
        weight: 'key',
        phrases: { fault: 'accepts no time' },
        focus: {
          counted: {
            type: 'Time',
            from: [...lastRound(past).answers].flatMap(([id, { verdict }]) => (verdict === 'waits' ? [id] : [])),
          },
        },
      };
    case 'accept':
      return ofAccepted(step, scenario, past);
    default:
      return undefined;
  }
}

function ofAccepted(
  step: Extract<StepsOf<typeof steps>, { name: 'accept' }>,
  scenario: Scenario,
  past: Trace,
): Telling {
  const { process, at } = step;
  const { servers, time } = step.detail;
  const trustsFirst = scenario.flaws.includes('trust-the-first-server');
  const settled = trustsFirst
    ? `${listOf(servers)} gave the first valid answer`
    : scenario.processes.length === 2
      ? 'The only server answers'
      : `${servers.length} of ${scenario.processes.length - 1} servers agree`;
  const used = { type: 'Time', from: servers };
  if (isOutOfBound(step)) {
    const fault = `a time that is ${roundedLength(Math.abs(time - at))} wrong`;
    const focus = { counted: used, fault: used };
    return {
      text: `${settled}${trustsFirst ? ', and no majority checks it' : ''}. ${process} adds the time that has passed since, and accepts ${fault}.`,
      title: 'A wrong time',
      weight: 'harm',
      phrases: { fault },
      focus,
    };
  }
  const outvoted = [...lastRound(past).answers].filter(([, { verdict }]) => verdict === 'outvoted').map(([id]) => id);
  if (outvoted.length === 0)
    return {
      text: `${settled}. ${process} adds the time that has passed since, and accepts ${timeText(time)}.`,
      title: trustsFirst ? 'The first answer counts' : settled,
      phrases: { settled },
      focus: { counted: used, settled: used },
    };
  const fault = `outvote ${listOf(outvoted)}`;
  return {
    text: `${settled} on the time, apart from network delays, and ${fault}. ${process} takes their time and adds what has passed since: ${timeText(time)}.`,
    title: 'The majority wins',
    weight: 'key',
    phrases: { settled, fault },
    focus: { counted: { ...used, from: [...servers, ...outvoted] }, settled: used, fault: { ...used, from: outvoted } },
  };
}
