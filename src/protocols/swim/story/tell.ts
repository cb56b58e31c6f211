/** The sentence of the moment: who suspects whom, why, and what becomes of it. */

import { say, type Words } from '#say';
import type { AtStep, FocusSpec, MessageQuery, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { isInForce, listOf, narration, whyUnanswered, withStatus } from '../../toolkit.ts';
import { newIncarnation, updateWins } from '../algorithm/list.ts';
import { helperCount, suspicionExpires } from '../algorithm/member.ts';
import { type Change, lastSent, lastStep, type messages, type Probe, type steps } from '../algorithm/messages.ts';
import { ofAnnouncement, ofReadmission, ofRejoining, ofStaleAlive } from './tell-rejoining.ts';

const ARRIVAL: FocusSpec = { chain: 1, effects: false };
const ANY_TYPE = ['Ping', 'PingReq', 'Ack'];

export const tell = narration<typeof messages, typeof steps>({
  arrivals: {
    Ack({ who, from, past }) {
      if (past.steps('probe').length > 1 || past.steps('no-ack').length > 0) return undefined;
      const text = say`In each period, every node pings one other node. ${from} answers ${who} with an ack, so it counts as alive.`;
      return { text, title: 'Ping and ack' };
    },
  },
  steps: {
    probe: ({ who, detail }) => ({
      text: say`${who} pings ${detail.member} to see whether it is alive.`,
      title: `${who} pings`,
      weight: 'detail',
    }),
    'no-ack'({ who, detail: { member, helpers }, past }) {
      const text = say`${who} has <fault>no ack from ${member}</fault>. It asks ${helpers.length === 0 ? 'no helper' : say`${listOf(helpers)} to try`}.`;
      return {
        text,
        title: 'No ack',
        despite: [helperCount],
        focus: { also: probeOf(who, member, past) },
      };
    },
    'indirect-ack'({ who, detail: { member, helper } }) {
      const text = say`${who} got no ack from ${member} itself. But ${helper} reached it and <now>passes its ack on</now>, so the probe succeeds.`;
      return { text, title: 'A helper succeeds', weight: 'key', focus: { chain: 4 } };
    },
    suspect: (at) => ofOldSuspicion(at) ?? ofSuspicion(at),
    refute: ofRefutation,
    alive({ who, detail: { from, member, incarnation } }) {
      const text = say`${who} hears from ${from} that <settled>${member} is alive</settled> in incarnation #${incarnation}.`;
      return { text, title: `${who} hears it`, despite: [updateWins], focus: ARRIVAL };
    },
    remove: ofRemoval,
    leave: ofLeaving,
    announce: ofAnnouncement,
    'stale-alive': ofStaleAlive,
    rejoin: ofRejoining,
    readmit: ofReadmission,
  },
});

function ofSuspicion(at: AtStep<Change>): Telling {
  const { who, past, world, departed } = at;
  const { member, from } = at.detail;
  if (from !== null) {
    const text = say`News travels on pings and acks: ${who} hears the suspicion from ${from}, and suspects ${member} too.`;
    return { text, title: 'Suspicion spreads', despite: [updateWins], focus: ARRIVAL };
  }
  const isUnaided = (departed(helperCount, who)?.result ?? 1) <= 0 && withStatus(world(), 'up', [member]).length > 0;
  return {
    text: isUnaided
      ? say`${who} gets <fault>no ack</fault> from ${member}, and asks no other node to try. So it suspects ${member}, which is running.`
      : say`${who} has pinged ${member}, but has <fault>no ack</fault> when its period ends. So it suspects ${member}.${truthAbout(at)}`,
    title: `${member} is suspected`,
    ...whyUnanswered(at, { isOwn: (send) => past.kind(past.cause(send)) === 'timer' }),
    weight: isUnaided ? 'harm' : 'key',
    despite: [helperCount, suspicionExpires, updateWins],
    focus: { effects: false, also: probeOf(who, member, past) },
  };
}

function ofOldSuspicion({ who, detail, past, departed }: AtStep<Change>): Telling | undefined {
  const { member, from, incarnation } = detail;
  if (from === null || !departed(updateWins, who)) return undefined;
  const known = lastStep('alive', past, (one) => one.process === who && one.detail.member === member);
  if (known === undefined || known.detail.incarnation <= incarnation) return undefined;
  const fault = say`an older suspicion (#${incarnation})`;
  const send = past.cause(past.cause(known.id));
  return {
    text: say`${who} had heard that <settled>${member} is alive (incarnation #${known.detail.incarnation})</settled>. Now <fault>${fault}</fault> arrives, and ${who} believes it.`,
    title: 'Old news wins',
    despite: [updateWins],
    weight: 'harm',
    focus: {
      ...ARRIVAL,
      sends: [send],
      settled: { type: ANY_TYPE, to: who, until: past.at(send) },
      fault: { type: ANY_TYPE, from, to: who },
    },
  };
}

function ofRefutation({ who, detail, past }: AtStep<Omit<Change, 'member'>>): Telling {
  const now = say`hears that it is suspected`;
  const settled = say`“alive #${detail.incarnation}”`;
  const answer = { type: ['Ack', 'Ping'], from: who };
  return {
    text: say`${who} <now>${now}</now>. It raises its incarnation number and announces <settled>${settled}</settled>, which replaces the older suspicion.`,
    assumes: [updateWins],
    plain: say`${who} ${now}, and announces ${settled}.`,
    title: `${who} refutes`,
    weight: 'key',
    focus: { chain: 1, also: originOf(who, detail.from, past), key: 'Ack', settled: answer },
    rule: newIncarnation,
  };
}

function ofRemoval(at: AtStep<Change>): Telling {
  const { who, event, decided } = at;
  const { member, from } = at.detail;
  if (from !== null) {
    const text = say`${who} hears from ${from} that ${member} is dead, and removes it.`;
    return { text, title: 'Removal spreads', focus: ARRIVAL };
  }
  return {
    text: say`${member} was suspected, and ${who} has heard no “I am alive” in time. So it <fault>declares ${member} dead</fault> and spreads that.${truthAbout(at)}`,
    assumes: [updateWins, newIncarnation],
    plain: say`${who} has suspected ${member}, and now declares it dead.${truthAbout(at)}`,
    title: `${member} is removed`,
    weight: truthAbout(at) !== '' && decided(suspicionExpires)?.departs ? 'harm' : 'key',
    focus: { missing: { type: 'Ack', from: member, since: event.at, words: 'no “I am alive”' }, key: 'Ping' },
    // The step's last decision may be about another suspect.
    rule: decided(suspicionExpires)?.result ? suspicionExpires : undefined,
  };
}

function ofLeaving({ who, detail, scenario, past }: AtStep<Pick<Change, 'from'>>): Telling {
  const removedAt = lastStep('remove', past, (one) => one.detail.member === who && one.detail.from === null)?.at ?? -1;
  const wasPaused = scenario.faults.some(
    (one) => one.kind === 'pause' && one.process === who && isInForce(one, removedAt),
  );
  const fault = say`it leaves the group`;
  const text = say`${who} ${wasPaused ? 'was only paused' : 'is running'}, but hears from ${detail.from} that it was declared dead. Unlike a suspicion, that is final, so <fault>${fault}</fault>.`;
  return { text, title: `${who} leaves`, why: 'It hears that it was declared dead.', weight: 'harm', focus: ARRIVAL };
}

/** The truth about a silent node, which the others cannot see. */
function truthAbout({ detail: { member }, world }: AtStep<Change>): Words {
  const { status } = world().processes.find(({ id }) => id === member) ?? {};
  return status === 'crashed' ? '' : say` But ${member} is ${status === 'paused' ? 'only paused' : 'not down'}.`;
}

/** The messages of the latest probe of `who`, step by step. */
function probeOf(who: ProcessId, member: ProcessId, past: Trace): readonly MessageQuery[] {
  const sequence = lastSent('Ping', past, ({ from, payload }) => from === who && payload.prober === who)?.payload
    .sequence;
  const where = (probe: Probe) => probe.prober === who && probe.target === member && probe.sequence === sequence;
  return [
    { type: 'Ping', from: who, where },
    { type: 'PingReq', where },
    { type: 'Ping', from: past.lanes.filter((id) => id !== who), where },
    { type: 'Ack', where },
  ];
}

/** The unanswered pings behind a suspicion of `member`, and the messages that brought the suspicion to `holder`. */
function originOf(member: ProcessId, holder: ProcessId | null, past: Trace): readonly MessageQuery[] {
  const suspicion = lastStep('suspect', past, ({ process, detail }) => process === holder && detail.member === member);
  if (suspicion === undefined) return [];
  const { id, process, detail } = suspicion;
  if (detail.from === null) return probeOf(process, member, past.prefix(id)).slice(0, 3);
  const news = { type: ANY_TYPE, from: detail.from, to: process, until: past.at(past.cause(past.cause(id))) };
  return [...originOf(member, detail.from, past.prefix(id)), news].slice(-4);
}
