/** The two phases, and what a new leader does with each open slot. */

import { say, type Words } from '#say';
import { lackOfMajority, whyNoLeader } from '../../common/leader.ts';
import { tellOldLeader } from '../../common/old-leader.ts';
import { tellRetry } from '../../common/retries.ts';
import { type Ballot, isBelow, isSame } from '../../consensus/algorithm/ballot.ts';
import type { AtEvent, AtStep, MessageQuery, Occasion, Telling } from '../../toolkit.ts';
import { joined, narration, stateIn, statesIn } from '../../toolkit.ts';
import { mayFollow } from '../algorithm/acceptor.ts';
import { fillsHoles, hasEnoughAccepts, hasEnoughPromises, keepsReport, votesFor } from '../algorithm/leader.ts';
import { isNew } from '../algorithm/learner.ts';
import {
  commandText,
  type Entry,
  isSameCommand,
  lastStep,
  type messages,
  type Proposal,
  type Reason,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { majorityOf, openSlots } from '../algorithm/state.ts';
import { clusterOf } from './cluster.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: { lead: ofLead, propose: ofProposal, accept: ofSecondChoice, learn: ofChoice, skip: ofSkip },
  roles: {
    candidate: ofCandidate,
    follower: ofStepDown,
  },
  arrivals: {
    CatchUp: ({ who, from }) => ({
      text: say`A heartbeat has shown ${from} that it lacks chosen values. It asks ${who} for them.`,
      title: `${from} is behind`,
      weight: 'detail',
    }),
  },
  events: {
    respond: ofDoubledRead,
    send: (at) => ofRefusal(at) ?? tellRetry(at),
    step: tellRetry,
    timer: ofOldLeader,
  },
});

function minorityOf({ who, scenario, world, isOriginal }: Occasion): Words | undefined {
  return isOriginal && scenario.faults.length > 0 ? lackOfMajority(clusterOf(world()), who)?.text : undefined;
}

function ofOldLeader(at: AtEvent<'timer'>): Telling | undefined {
  return tellOldLeader(at, { role: 'leader', epoch: 'ballot' }, (leader, round) =>
    joined([
      say`${at.who} cannot hear the new leader ${leader}. It still thinks that it leads ballot ${round}.`,
      minorityOf(at) && 'Without a majority it gets no new value chosen.',
    ]),
  );
}

function ofCandidate(at: Occasion): Telling {
  const reason = whyNoLeader(at, stepsIn('lead', at.past, { latest: 1 })[0]?.process);
  const starts = say`${at.who} times out and <now>starts phase 1</now>`;
  const minority = minorityOf(at);
  if (minority) return { ...reason, text: say`${starts}. ${minority}`, title: 'Too few can promise' };
  const text = reason ? say`${starts}. ${reason.why}` : say`${starts}: one prepare covers all open slots.`;
  return { ...reason, text, title: `${at.who} prepares` };
}

function promisesFor(ballot: Ballot): MessageQuery {
  return { type: 'Promise', where: (promise: Pick<Proposal, 'ballot'>) => isSame(promise.ballot, ballot) };
}

function inSlot(type: string, slot: number): MessageQuery {
  return { type, where: (one: Pick<Entry, 'slot'>) => one.slot === slot };
}

function ofRefusal({ who, event }: AtEvent<'send'>): Telling | undefined {
  if (event.type !== 'Refuse') return undefined;
  const plain = say`${who} refuses the ballot of ${event.to}.`;
  const text = say`${who} refuses the ballot of ${event.to}: it has promised a higher one.`;
  return { text, plain, title: 'A ballot is refused', rule: mayFollow, weight: 'detail', focus: { chain: 1 } };
}

function ofStepDown({ who, event, world, past }: Occasion): Telling | undefined {
  if (event.cause === undefined || past.kind(event.cause) !== 'receive') return undefined;
  if (world().processes.find(({ id }) => id === who)?.snapshotBefore?.value !== 'leader') return undefined;
  const text = say`${who} hears of a higher ballot from ${past.lanes[past.from(event.cause)]}, and stops leading.`;
  return { text, title: `${who} steps down`, why: 'It hears of a higher ballot.', focus: { chain: 1, effects: false } };
}

function ofLead({ who, detail: { ballot }, world, past, decided }: AtStep<{ ballot: Ballot }>): Telling {
  const focus = { counted: promisesFor(ballot), effects: false };
  const later = lastStep('lead', past, ({ detail }) => isBelow(ballot, detail.ballot));
  if (later !== undefined) {
    const text = say`${who} counts its promises and believes that it leads. But ${later.process} has already won a higher ballot.`;
    return { text, title: 'An outdated ballot', focus };
  }
  const state = decided(fillsHoles)?.departs && stateIn(server, world(), who);
  const hole = state && openSlots(state, state.next).find((slot) => votesFor(state, slot).length === 0);
  if (hole) {
    const text = say`${who}, the new leader, <fault>leaves the hole in slot ${hole} open</fault>. Commands are applied in order, so it cannot apply any later slot.`;
    return { text, title: 'A hole stays open', weight: 'harm', focus: { ...focus, chain: 0 } };
  }
  const old = stepsIn('lead', past, { latest: 2 })[0]?.process;
  const now = say`a majority of promises`;
  return {
    text:
      old === who
        ? say`${who} has <now>${now}</now>, so it leads ballot ${ballot.round}. While it leads, it needs only phase 2.`
        : say`${who} has <now>${now}</now>, counting its own. So it leads ballot ${ballot.round} in place of ${old}, after one round trip.`,
    plain: say`${who} leads ballot ${ballot.round}.`,
    title: `${who} leads`,
    weight: ballot.round > 1 ? 'key' : 'turn',
    rule: hasEnoughPromises,
    focus,
  };
}

function ofProposal(at: AtStep<Proposal & { readonly reason: Reason }>): Telling | undefined {
  const { who, event, past, decided } = at;
  const { slot, command, ballot, reason } = at.detail;
  if (reason === 'request') {
    const now = say`${who} proposes ${commandText(command)} for slot ${slot}`;
    const proposal = { focus: { chain: 1, key: 'Accept' } };
    const minority = minorityOf(at);
    if (minority)
      return { ...proposal, text: say`<now>${now}</now>. ${minority}`, title: 'Too few can accept', weight: 'key' };
    return { ...proposal, text: say`<now>${now}</now>, without a new phase 1.`, title: `Slot ${slot} is proposed` };
  }
  const also = [{ ...inSlot('Accept', slot), from: who }];
  const focus = { chain: 0, effects: false, counted: promisesFor(ballot), also, key: 'Accept' };
  if (reason === 'hole') {
    const now = say`fills the hole with a no-op`;
    const text = say`No promise reports a value for slot ${slot}, so the new leader <now>${now}</now>. That empty command keeps the hole from blocking later slots.`;
    return { text, title: `No-op for slot ${slot}`, weight: 'key', focus };
  }
  // Of the proposals of one takeover, the no-op is the news.
  if (lastStep('propose', past, ({ detail }) => detail.reason === 'hole')?.at === event.at) return undefined;
  const now = say`proposes ${commandText(command)} again`;
  const takeover = { title: `Slot ${slot} is taken over`, weight: 'key', focus } as const;
  const because = (why: Words) => ({ ...takeover, text: say`${who} takes over and <now>${now}</now>: ${why}.` });
  if (decided(keepsReport)?.departs)
    return because(say`it is the first value that the promises report for slot ${slot}`);
  const own = lastStep('accept', past, ({ process, detail }) => process === who && detail.slot === slot)?.detail;
  if (own === undefined || isSameCommand(own.command, command))
    return because(say`a promise reports it for slot ${slot}, so it may already be chosen`);
  const why = say`a promise reports it for slot ${slot}, with a higher ballot than its own ${commandText(own.command)}`;
  return { ...because(why), rule: keepsReport };
}

function ofSecondChoice({ who, detail, world, departed }: AtStep<Proposal>): Telling | undefined {
  const { slot, command, ballot } = detail;
  if (!departed(keepsReport, ballot.process)) return undefined;
  const servers = statesIn(server, world());
  const first = servers
    .flatMap(({ chosen }) => chosen.get(slot) ?? [])
    .find((one) => !isSameCommand(one.command, command));
  const votes = servers.filter(({ accepted }) => isSame(ballot, accepted.get(slot)?.ballot ?? null));
  if (first === undefined || votes.length !== majorityOf(servers.length)) return undefined;
  const settled = say`${commandText(first.command)} was chosen for slot ${slot}`;
  const fault = say`proposes ${commandText(command)}`;
  const accept = { ...inSlot('Accept', slot), from: ballot.process, to: who };
  return {
    text: say`<settled>${settled}</settled>, but ${ballot.process} <fault>${fault}</fault>, the first value that it saw. A majority accepts it, so two values are chosen.`,
    plain: say`${settled}. Now a majority has accepted ${commandText(command)} for it too.`,
    title: 'Two values are chosen',
    weight: 'harm',
    focus: { chain: 0, effects: false, also: [promisesFor(ballot), accept], fault: accept },
  };
}

/** Told at the leader, which has counted the acceptances. */
function ofChoice({ who, event, detail, scenario, world, past, decided }: AtStep<Entry>): Telling | undefined {
  const decision = decided(hasEnoughAccepts);
  if (!decision) return undefined;
  const { slot, command } = detail;
  if (decision.departs) {
    const text = say`${who} takes ${commandText(command)} as chosen for slot ${slot}, without hearing from a majority.`;
    return { text, title: 'No majority', weight: 'key', despite: [hasEnoughAccepts] };
  }
  const now = say`A majority has accepted ${commandText(command)}`;
  const settled = say`it is chosen for slot ${slot}`;
  const proposal = lastStep('propose', past, (one) => one.process === who && one.detail.slot === slot);
  const isAsked = proposal?.detail.reason === 'request';
  const reply = { type: 'Reply', from: who, since: event.at };
  const also = [{ ...inSlot('Accept', slot), from: who }, reply];
  const focus = { chain: isAsked ? 3 : 2, effects: false, counted: inSlot('Accepted', slot), also, settled: reply };
  const hole = (stateIn(server, world(), who)?.applied ?? slot) + 1;
  const choice = { rule: hasEnoughAccepts, despite: [isNew], focus };
  if (hole < slot) {
    const text = say`<now>${now}</now>, so <settled>${settled}</settled>. ${who} cannot apply it: in its log, <fault>slot ${hole} is still open</fault>.`;
    return { ...choice, text, title: `Slot ${slot} must wait`, weight: 'key' };
  }
  const isPoint = scenario.faults.length === 0 && slot > 1 && isAsked;
  const text = say`<now>${now}</now>, so <settled>${settled}</settled>.${isPoint ? say` The leader ran prepare once for all slots, so each now takes one round trip.` : ''}`;
  return {
    ...choice,
    text,
    title: `Slot ${slot} is chosen`,
    weight: isPoint ? 'key' : 'turn',
  };
}

function ofSkip({ who, event, detail: { slot, command }, decided, departed }: AtStep<Entry>): Telling | undefined {
  if (departed(isNew, who)?.result === false)
    return {
      text: say`${who} skips ${commandText(command)} in slot ${slot}.`,
      title: 'A command is skipped',
      despite: [isNew],
    };
  const facts = decided(hasEnoughAccepts) && decided(isNew)?.facts;
  if (!facts || facts.request !== command?.request || facts.request !== facts.last) return undefined;
  const where = ({ request }: { request: number }) => request === command.request;
  const also = [
    { type: 'Reply', to: command.client, until: event.at - 1, where },
    { type: 'Request', from: command.client, to: who, where },
  ];
  return {
    text: say`A repeated request has put ${commandText(command)} into slot ${slot} too. <settled>${who} applies it only once</settled>: it remembers each client’s last request.`,
    title: 'A retry is skipped',
    weight: 'key',
    rule: isNew,
    focus: { chain: 0, effects: false, also },
  };
}

/** A read that shows an append which was applied twice. */
function ofDoubledRead({ who, event, past, departed }: AtEvent<'respond'>): Telling | undefined {
  const { op, key } = past.asked(event.operation);
  if (op !== 'read' || !departed(isNew)) return undefined;
  const beforeReply = past.prefix(past.cause(past.cause(event.id)));
  const leader = past.lanes[past.from(past.cause(event.id))] ?? '';
  const changes = stepsIn('apply', beforeReply, { process: leader })
    .map(({ detail }) => detail)
    .filter(({ command }) => command?.key === key && command.op !== 'read');
  const last = changes.at(-1);
  const first = last && changes.find(({ slot, command }) => slot < last.slot && isSameCommand(command, last.command));
  if (first?.command?.op !== 'append') return undefined;
  const fault = say`${who} reads ${key}=${past.answered(event.operation)?.result}`;
  const also = [{ type: 'Request', from: who, to: leader, until: event.at - 1 }];
  return {
    text: say`One append, ${commandText(first.command)}, arrived again and took slots ${first.slot} and ${last?.slot}. ${leader} has applied both, so <fault>${fault}</fault>.`,
    despite: [isNew],
    title: 'Applied twice',
    weight: 'harm',
    focus: { chain: 1, effects: false, also, fault: { type: 'Reply' } },
  };
}
