/** The sentence of the moment: what a server said, and which check it passed or failed. */

import { count, inMs, listOf, roundedLength, timeText } from '../../../core/base/words.ts';
import { type AtEvent, type AtStep, narration, type Telling } from '../../../core/sim/define.ts';
import { type Accepted, type messages, type Rejected, type steps, toldText } from '../algorithm/messages.ts';
import { comparesAnswers, isIntact, isMajority, isPlausible } from '../algorithm/process.ts';
import { isOutOfBound } from '../claims/claims.ts';
import { lastRound, serversWith } from './readings.ts';
import { whyUndecided } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    reject: ofRejected,
    undecided: ({ who, detail, scenario, past, decided }) => ({
      text: `${whyUndecided(detail.answers, scenario)} ${who} accepts no time.`,
      assumes: [isIntact, isPlausible],
      plain: `${who} has kept ${count(detail.answers, 'answer')}, and accepts no time.`,
      title: decided(isMajority)?.departs ? 'No time' : 'No majority',
      weight: 'key',
      phrases: { fault: 'accepts no time' },
      rule: isMajority,
      focus: { counted: { type: 'Time', from: serversWith('waits', lastRound(past)) } },
    }),
    accept: ofAccepted,
  },
  events: {
    timer: ({ event, who, scenario }) => {
      const now = `asks ${count(scenario.processes.length - 1, 'server')} for the time`;
      return event.timer === 'interval'
        ? { text: `${who} ${now}.`, title: `${who} asks`, phrases: { now } }
        : undefined;
    },
    fault: ofFault,
  },
});

function ofFault({ event, scenario }: AtEvent<'fault'>): Telling | undefined {
  const fault = scenario.faults[event.fault];
  if (event.phase !== 'begin' || fault?.kind !== 'corrupt' || fault.behaviour !== 'flip-bit') return undefined;
  return { text: `From now on, the answers of ${fault.process} are damaged on the way.`, title: 'Damage begins' };
}

function ofRejected({ who, event, detail: { server, reason, time }, decided }: AtStep<Rejected>): Telling {
  if (decided(isIntact)?.departs || decided(isPlausible)?.departs)
    return {
      text: `${who} rejects the answer of ${server}.`,
      title: 'An answer is rejected',
      despite: [isIntact, isPlausible],
    };
  const isDamaged = reason === 'checksum';
  const { at, clock = at } = event;
  if (!isDamaged && Math.abs(clock - at) > Math.abs(time - at))
    return {
      text: `${who} rejects the answer of ${server} as implausible. But its own clock is ${inMs(Math.abs(clock - at), 0)} wrong.`,
      title: 'Judged by a wrong clock',
      weight: 'key',
    };
  const fault = isDamaged ? 'A bit flips' : `says that its clock reads ${toldText(time)}`;
  const now = `${who} rejects the answer`;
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

function ofAccepted({ who: process, event: { at }, detail, scenario, past, decided }: AtStep<Accepted>): Telling {
  const { servers, time } = detail;
  const trustsFirst = decided(comparesAnswers)?.result === false;
  const settled = trustsFirst
    ? `${listOf(servers)} gave the first valid answer`
    : scenario.processes.length === 2
      ? 'The only server answers'
      : `${servers.length} of ${scenario.processes.length - 1} servers ${servers.length === 1 ? 'agrees' : 'agree'}`;
  const despite = [comparesAnswers, isMajority];
  const used = { type: 'Time', from: servers };
  if (isOutOfBound({ at, detail })) {
    const fault = `a time that is ${roundedLength(Math.abs(time - at))} wrong`;
    const focus = { counted: used, fault: used };
    return {
      text: `${settled}${trustsFirst ? ', and no majority checks it' : ''}. ${process} adds the time that has passed since, and accepts ${fault}.`,
      title: 'A wrong time',
      despite,
      weight: 'harm',
      phrases: { fault },
      focus,
    };
  }
  const outvoted = serversWith('outvoted', lastRound(past));
  if (outvoted.length === 0)
    return {
      text: `${settled}. ${process} adds the time that has passed since, and accepts ${timeText(time)}.`,
      title: trustsFirst ? 'The first answer counts' : settled,
      despite,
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
