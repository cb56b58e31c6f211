/** The sentence of the moment: what a server said, and which check it passed or failed. */

import { say, type Words } from '#say';
import type { AtEvent, AtStep, Telling } from '../../toolkit.ts';
import { count, inMs, listOf, narration, roundedLength, timeText } from '../../toolkit.ts';
import { damageOf, FLIPS } from '../algorithm/lies.ts';
import {
  type Accepted,
  type Correction,
  lastReceived,
  type messages,
  type Rejected,
  type steps,
  toldText,
} from '../algorithm/messages.ts';
import { comparesAnswers, isCorrectable, isIntact, isMajority, isPlausible } from '../algorithm/process.ts';
import { isOutOfBound } from '../claims/claims.ts';
import { lastRound, serversWith } from './readings.ts';
import { whyUndecided } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    correct: ofCorrection,
    reject: ofRejected,
    undecided: ({ who, detail, scenario, past, decided }) => ({
      text: say`${whyUndecided(detail.answers, scenario)} ${who} <fault>accepts no time</fault>.`,
      assumes: [isIntact, isPlausible],
      plain: say`${who} has kept ${count(detail.answers, 'answer')}, and accepts no time.`,
      title: decided(isMajority)?.departs ? 'No time' : detail.answers === 0 ? 'No valid answer' : 'No majority',
      weight: 'key',
      rule: isMajority,
      focus: { counted: { type: 'Time', from: serversWith('waits', lastRound(past)) } },
    }),
    accept: ofAccepted,
  },
  events: {
    timer: ({ event, who, scenario }) => {
      return event.timer === 'interval'
        ? {
            text: say`${who} <now>asks ${count(scenario.processes.length - 1, 'server')} for the time</now>.`,
            title: `${who} asks`,
          }
        : undefined;
    },
    fault: ofFault,
  },
});

function ofFault({ event, scenario }: AtEvent<'fault'>): Telling | undefined {
  const fault = scenario.faults[event.fault];
  if (fault?.kind !== 'corrupt' || !FLIPS.has(fault.behaviour)) return undefined;
  if (event.phase === 'end')
    return { text: say`This damage to the answers of ${fault.process} ends.`, title: 'Damage ends' };
  if (event.phase !== 'begin') return undefined;
  return { text: say`From now on, the answers of ${fault.process} are damaged on the way.`, title: 'Damage begins' };
}

function flipsText(flips: number): Words {
  return [say`A bit flips`, 'Two bits flip', 'Three bits flip'][flips - 1] ?? 'No bit flips';
}

function ofCorrection({ who, detail, decided }: AtStep<Correction>): Telling {
  const { server, position, corrected } = detail;
  const { flips, sent } = damageOf(detail);
  const fault = flipsText(flips);
  const lead = say`<fault>${fault}</fault> on the way from ${server}. The check bits point to bit ${position}`;
  const common = {
    rule: isCorrectable,
    despite: [isCorrectable],
    focus: { chain: 1, fault: { type: 'Time', from: server } },
  };
  if (corrected !== sent) {
    const text =
      flips === 2 && decided(isCorrectable)?.departs
        ? say`<fault>${fault}</fault> on the way from ${server}. Without bit 8, two errors look like one. ${who} flips bit ${position}, so the block is still wrong.`
        : say`${lead}, which is not one of them. ${who} flips it too, so the block is still wrong.`;
    return { ...common, text, title: 'A wrong correction', weight: 'harm' };
  }
  const text = say`${lead}, so <settled>${who} flips it back</settled>.`;
  return { ...common, text, title: 'One bit is corrected', weight: 'key' };
}

function ofRejected({ who, event, detail: { server, reason, time }, past, decided }: AtStep<Rejected>): Telling {
  if (decided(isIntact)?.departs || decided(isPlausible)?.departs)
    return {
      text: say`${who} rejects the answer of ${server}.`,
      title: 'An answer is rejected',
      despite: [isIntact, isPlausible],
    };
  const isDamaged = reason === 'checksum';
  const { at, clock = at } = event;
  if (!isDamaged && Math.abs(clock - at) > Math.abs(time - at))
    return {
      text: say`${who} rejects the answer of ${server} as implausible. But its own clock is ${inMs(Math.abs(clock - at), 0)} wrong.`,
      title: 'Judged by a wrong clock',
      weight: 'key',
    };
  const answer = lastReceived('Time', past, ({ from }) => from === server)?.payload;
  const flips = answer ? damageOf(answer).flips : 0;
  const fault = flips > 0 ? flipsText(flips) : say`says that its clock reads ${toldText(time)}`;
  const now = say`${who} rejects the answer`;
  const common = {
    weight: 'key',
    focus: { chain: 1, fault: { type: 'Time', from: server } },
  } as const;
  if (decided(isCorrectable)) {
    const why = isDamaged
      ? say`The check bits show the damage, but not where it is`
      : say`The corrected time is not plausible`;
    const title = isDamaged ? 'Noticed, not corrected' : 'Out of range';
    return {
      ...common,
      text: say`<fault>${fault}</fault> on the way from ${server}. ${why}, so <now>${now}</now>.`,
      title,
      rule: isCorrectable,
    };
  }
  return {
    ...common,
    text: isDamaged
      ? say`<fault>${fault}</fault> on the way from ${server} and ${flips === 1 ? 'changes' : 'change'} the time. The checksum no longer matches, so <now>${now}</now>.`
      : say`${server} <fault>${fault}</fault>. The checksum matches, but that time is not plausible, so <now>${now}</now>.`,
    title: isDamaged ? 'The checksum fails' : 'Out of range',
  };
}

function ofAccepted({ who: process, event: { at }, detail, scenario, past, decided }: AtStep<Accepted>): Telling {
  const { servers, time } = detail;
  const trustsFirst = decided(comparesAnswers)?.result === false;
  const settled = trustsFirst
    ? say`${listOf(servers)} gave the first valid answer`
    : scenario.processes.length === 2
      ? say`The only server answers`
      : say`${servers.length} of ${scenario.processes.length - 1} servers ${servers.length === 1 ? 'agrees' : 'agree'}`;
  const despite = [comparesAnswers, isMajority];
  const used = { type: 'Time', from: servers };
  if (isOutOfBound({ at, detail })) {
    const fault = say`a time that is ${roundedLength(Math.abs(time - at))} wrong`;
    const focus = { counted: used, fault: used };
    return {
      text: say`${settled}${trustsFirst ? say`, and no majority checks it` : ''}. ${process} adds the time that has passed since, and accepts <fault>${fault}</fault>.`,
      title: 'A wrong time',
      despite,
      weight: 'harm',
      focus,
    };
  }
  const outvoted = serversWith('outvoted', lastRound(past));
  if (outvoted.length === 0)
    return {
      text: say`<settled>${settled}</settled>. ${process} adds the time that has passed since, and accepts ${timeText(time)}.`,
      title: trustsFirst ? 'The first answer counts' : settled,
      despite,
      focus: { counted: used, settled: used },
    };
  const fault = say`outvote ${listOf(outvoted)}`;
  return {
    text: say`<settled>${settled}</settled> on the time, apart from network delays, and <fault>${fault}</fault>. ${process} takes their time and adds what has passed since: ${timeText(time)}.`,
    title: 'The majority wins',
    weight: 'key',
    focus: { counted: { ...used, from: [...servers, ...outvoted] }, settled: used, fault: { ...used, from: outvoted } },
  };
}
