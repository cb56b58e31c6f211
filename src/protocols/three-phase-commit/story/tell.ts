/** The sentence of the moment: which phase begins, who takes over, and why it decides as it does. */

import { say } from '#say';
import { triggerOf } from '../../common/past-events.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, AtStep, FoundStep, Occasion, Telling } from '../../toolkit.ts';
import {
  eventsOfKind,
  inReach,
  narration,
  stateIn,
  statesIn,
  whySilent,
  whyUnanswered,
  withStatus,
} from '../../toolkit.ts';
import {
  about,
  type Cause,
  type Decision,
  databasesText,
  faultNote,
  isCoordinator,
  numbered,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
  onTransaction,
  stepsOf,
  voteAborts,
} from '../../two-phase-commit/shared.ts';
import { coordinator, hasEnoughAcks } from '../algorithm/coordinator.ts';
import {
  lastStep,
  type messages,
  type Suspicion,
  type steps,
  stepsIn,
  type Transaction,
} from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';
import { allRestarted } from '../algorithm/recovery.ts';
import { decidesAlone, elects, mayCommit, repeatsPrecommit } from '../algorithm/termination.ts';
import { stillTakesPart } from '../claims/claims.ts';

/** A change of any of these can split a decision, whatever the faults are. */
const DECIDING = [voteAborts, hasEnoughAcks, decidesAlone, mayCommit, repeatsPrecommit, allRestarted];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    begin: numbered((at) => ({ ...ofBegin(at), focus: { chain: 0 } })),
    vote: numbered((at) => ({
      ...ofVote(at, () => stateIn(participant, at.world(), at.who), say`it does not know how the others voted`),
      assumes: at.detail.yes ? [decidesAlone, allRestarted] : [voteAborts, mayCommit],
    })),
    precommit: numbered(ofPrecommit),
    suspect: ofSuspicion,
    'take-over': ofTakeOver,
    decide: numbered(ofDecision),
  },
  events: {
    crash: (at) => ofCrash(at, stateIn(coordinator, at.world(), at.who) ?? stateIn(participant, at.world(), at.who)),
    timer: ofBlocked,
    send: (at) => (at.event.type === 'AskOutcome' ? ofInquiry(at) : tellRetry(at)),
    step: tellRetry,
  },
});

function ofPrecommit({ who, detail: { txn }, past, decided }: AtStep<Transaction>): Telling {
  const on = onTransaction(txn, past);
  const focus = { chain: 1 };
  if (decided(mayCommit)) {
    const text = say`${who}, the new coordinator, has heard of a precommit. So it precommits too.`;
    return { text, title: 'Phase 2 again', rule: mayCommit, focus };
  }
  if (!isCoordinator(who))
    return {
      text: say`${who} precommits: it is told that all have voted yes${on}. Its data stay locked.`,
      title: 'A precommit',
      focus,
    };
  return {
    text: say`Phase 2: ${who} <now>has every vote</now>${on}. It announces that with a precommit, but nobody commits yet.`,
    title: 'All have voted',
    focus: { chain: 0, effects: false, counted: about('Vote', txn) },
  };
}

function ofSuspicion(at: AtStep<Suspicion>): Telling {
  const { who, world } = at;
  const { txn, process } = at.detail;
  const reason = isCoordinator(process) ? whySilent(at, [process], 'message') : whyUnanswered(at, { peers: [process] });
  const suspect = world().processes.find(({ id }) => id === process);
  const text = say`${who} times out waiting for ${process}, and assumes a crash.`;
  return suspect && stillTakesPart(suspect.status, suspect.snapshot, txn)
    ? { ...reason, text: say`${text} Wrong: ${process} has not crashed.`, title: 'Wrong suspicion', weight: 'key' }
    : { ...reason, text, title: 'Timeout' };
}

function ofTakeOver({ event, who, past }: Occasion): Telling {
  const trigger = triggerOf(past, event.id);
  const now = say`${who} takes over`;
  const reason =
    trigger?.kind === 'receive'
      ? say`${trigger.from} has timed out on its coordinator`
      : say`No decision has come in time`;
  const text = say`${reason}, so <now>${now}</now>. It collects the states of the databases after it in line.`;
  return { text, title: now, weight: 'key', focus: { chain: 1 } };
}

function ofBlocked({ event, who, world, decided }: AtEvent<'timer'>): Telling | undefined {
  if (event.timer !== 'coordinatorTimeout' || !decided(elects)?.departs) return undefined;
  const locked = statesIn(participant, world()).flatMap(({ id, prepared }) => (prepared ? id : []));
  if (!locked.includes(who)) return undefined;
  const text = say`${who} times out on its coordinator, but <fault>nobody may take over</fault>. The data of ${databasesText(locked)} stay locked.`;
  return {
    text,
    title: 'Blocked',
    despite: [elects],
    weight: 'harm',
    focus: { notes: [faultNote(event.id, 'times out: blocked')] },
  };
}

function ofInquiry({ event, who, past, world }: AtEvent<'send'>): Telling {
  const asking = { title: `${who} asks`, focus: { chain: 0 } };
  if (triggerOf(past, event.id)?.kind === 'timer')
    return { ...asking, text: say`${who} has heard no decision since its restart, so it asks the others again.` };
  return {
    ...asking,
    text: say`${who} is back from a crash with an unfinished transaction. It may not decide alone, so it asks the others.`,
    covers: (fault) =>
      (fault.kind === 'crash' || fault.kind === 'restart') &&
      fault.process === who &&
      withStatus(world(), 'up', [who]).length > 0,
  };
}

function ofDecision(at: AtStep<Decision>): Telling {
  const split = ofSplit(at, causeOfSplit);
  if (split) return { ...split, assumes: DECIDING, rule: at.decided(decidesAlone)?.departs ? decidesAlone : mayCommit };
  if (!at.decided(allRestarted)?.result) return isCoordinator(at.who) ? ofCoordinator(at) : ofDatabase(at);
  const text = say`${at.who} hears that all others have also restarted without a decision, so it aborts.`;
  return { text, title: 'All have restarted', weight: 'key', rule: allRestarted };
}

function ofCoordinator(at: AtStep<Decision>): Telling {
  const { event, who, past } = at;
  const { txn, outcome } = at.detail;
  const trigger = triggerOf(past, event.id);
  const title = `Decision: ${outcome}`;
  if (trigger?.kind === 'receive' && trigger.type === 'Decision') {
    const text = say`${who} learns from ${trigger.from} how transaction ${txn} ended. It ${outcome}s too, and answers the client.`;
    return { text, title, focus: { chain: 1, effects: false } };
  }
  if (outcome === 'abort') return ofAbort(at);
  if (trigger?.kind === 'timer') {
    const suspicions = stepsIn('suspect', past, { process: who, since: event.at });
    const silent = suspicions.flatMap(({ detail }) => (detail.txn === txn ? detail.process : []));
    if (silent.length === 0) return { text: say`${who} has every ack, but commits only at its timeout.`, title };
    const text = say`At the timeout ${who} has no ack from ${databasesText(silent)}. It assumes a crash, and commits anyway.`;
    return { text, title: 'Commit without an ack', weight: 'key' };
  }
  const focus = { chain: 0, effects: false, counted: about('Ack', txn) };
  return {
    text: say`Phase 3: <now>every database has precommitted</now>${onTransaction(txn, past, 'in')}, so ${who} commits and tells them.`,
    title,
    rule: hasEnoughAcks,
    focus,
  };
}

function ofDatabase(at: AtStep<Decision>): Telling {
  const { event, who, past } = at;
  const { txn, outcome } = at.detail;
  const title = `${who} ${outcome}s`;
  if (at.decided(decidesAlone)?.departs) {
    const text = say`${who} times out and asks nobody. It has ${outcome === 'commit' ? 'a' : 'no'} precommit, so it ${outcome}s.`;
    const plain = say`${who} times out, asks nobody, and ${outcome}s.`;
    return { text, plain, title, why: 'It times out and asks nobody.', weight: 'key', rule: decidesAlone };
  }
  const state = stateIn(participant, at.world(), who);
  if (state?.txn !== txn || state.leader !== who) {
    const precommits = stepsIn('precommit', past, { latest: at.scenario.processes.length });
    const allKnew = precommits.filter(({ detail }) => detail.txn === txn).length === at.scenario.processes.length;
    const moral = 'Phase 2 told them the votes first, which is what they need to finish without the coordinator.';
    return ofExchange(at) ?? ofEnd(at, allKnew && moral, DECIDING);
  }
  const trigger = triggerOf(past, event.id);
  const votes = at.departed(voteAborts) ? 'have voted' : 'voted yes';
  const found = outcome === 'abort' ? say`it knows of no precommit` : say`a precommit shows that all ${votes}`;
  const now =
    trigger?.kind === 'receive' && trigger.type === 'Decision'
      ? say`${trigger.from} already knows that decision`
      : found;
  const precommit = lastStep('precommit', past, ({ process }) => process === who);
  const notes =
    precommit?.detail.txn === txn ? [{ event: precommit.id, words: 'has the precommit', tone: 'now' } as const] : [];
  return {
    text: say`${who}, the new coordinator, ${outcome}s: <now>${now}</now>. Unlike in two-phase commit, it need not wait for the old one.`,
    assumes: [mayCommit],
    plain: say`${who}, the new coordinator, ${outcome}s.`,
    title,
    why: say`It is the new coordinator, and ${now}.`,
    weight: 'key',
    rule: mayCommit,
    focus: { chain: 0, counted: about('State', txn), notes },
  };
}

function causeOfSplit(at: AtStep<Decision>, first: FoundStep<Decision>): Cause | undefined {
  const { event, who, detail, past, decided } = at;
  const no = stepsOf(detail.txn, at).votes.find((vote) => !vote.detail.yes);
  if (no && at.departed(voteAborts))
    return { text: say`${no.process} voted no, but the coordinator went on.`, notes: [faultNote(no.id, 'ignored')] };
  if (decided(decidesAlone)?.departs)
    return { text: say`Each database decides alone: it commits only if it got the precommit.` };
  if (decided(mayCommit)?.result === false && decided(repeatsPrecommit, first.id)?.departs)
    return {
      text: say`${first.process} committed before ${who} had a precommit.`,
      notes: [faultNote(first.id, 'too early')],
    };
  const resume = eventsOfKind(past, 'resume').findLast((id) => id > first.id && past.lane(id) === past.lane(event.id));
  if (resume !== undefined)
    return {
      text: say`${who} was only paused, but ${first.process} decided without it.`,
      notes: [faultNote(resume, 'wakes up')],
    };
  const world = at.world();
  const isUp = withStatus(world, 'up', [first.process]).length > 0;
  if (!isUp || inReach(world, who, [first.process]).length > 0) return undefined;
  return { text: say`The two sides cannot reach each other, so each decides alone.` };
}
