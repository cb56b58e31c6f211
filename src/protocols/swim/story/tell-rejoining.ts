/** The sentences of a removed node's way back into the group. */
import { say } from '#say';
import { type AtStep, optionsGiven, type Telling } from '../../toolkit.ts';
import { newerWins, newIncarnation, tellsRemoved, updateWins } from '../algorithm/list.ts';
import { type Change, type Comeback, lastStep } from '../algorithm/messages.ts';

export function ofAnnouncement({ who, detail, scenario }: AtStep<Pick<Change, 'incarnation'>>): Telling {
  const how = optionsGiven(scenario, who).forgetIncarnation
    ? say`has forgotten its incarnation number`
    : say`takes a new incarnation number`;
  return {
    text: say`${who} ${how}. Its next messages say “alive #${detail.incarnation}”.`,
    title: `${who} is back`,
  };
}

export function ofStaleAlive({ who, detail, decided }: AtStep<Comeback>): Telling {
  const { member, incarnation, known } = detail;
  const isSilent = decided(tellsRemoved)?.result === false;
  const plain = say`${member} says <fault>“alive #${incarnation}”</fault>, but ${who} keeps it listed as “dead #${known}”.`;
  return {
    text: say`${plain} Only a higher number ends a removal${isSilent ? say`, and ${who} does not tell ${member} of it` : ''}.`,
    plain,
    title: 'Still removed',
    weight: isSilent ? 'harm' : 'key',
    despite: [tellsRemoved],
    focus: { chain: 1, fault: { type: ['Ping', 'PingReq', 'Ack'], from: member, to: who } },
  };
}

export function ofRejoining({ who, detail: { from, incarnation, known } }: AtStep<Comeback>): Telling {
  const now = say`“dead #${known}”`;
  return {
    text: say`${who} hears from ${from} that it is listed as <now>${now}</now>. It refutes that with incarnation #${incarnation}.`,
    plain: say`${who} hears from ${from} that it is listed as ${now}, and announces “alive #${incarnation}”.`,
    title: `${who} refutes its removal`,
    weight: 'key',
    focus: { chain: 2 },
    rule: newIncarnation,
  };
}

export function ofReadmission({ who, event, past, detail }: AtStep<Comeback>): Telling {
  const { member, incarnation, known } = detail;
  const earlier = lastStep('readmit', past, (one) => one.id < event.id && one.detail.member === member);
  const isFirst = earlier?.detail.incarnation !== incarnation;
  return {
    text: say`${who} hears that ${member} is <now>“alive #${incarnation}”</now>. That replaces “dead #${known}”, so it takes ${member} back.`,
    title: isFirst ? `${member} rejoins` : 'The news spreads',
    weight: isFirst ? 'key' : 'turn',
    despite: [newerWins, updateWins],
    focus: { chain: 1, effects: false },
  };
}
