/** The sentence of the moment: what a proposer may propose and why, and what it decides. */

import { say } from '#say';
import { restartAfter } from '../../common/restarts.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, AtStep, Occasion, Telling } from '../../toolkit.ts';
import { count, inReach, joined, narration, stateIn, whyUnanswered } from '../../toolkit.ts';
import { storedBallot } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, isSame } from '../algorithm/ballot.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import { roundAtStart } from '../algorithm/initial.ts';
import {
  ballotStartedBy,
  lastReceived,
  lastStep,
  type messages,
  type Proposal,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { adoptsValue, keepsReport, ownIsRequested, proposer, replyCounts } from '../algorithm/proposer.ts';
import { hasEnoughAccepts, hasEnoughPromises } from '../algorithm/quorum.ts';
import { quorumsIn, wasRequested } from './chosen.ts';
import { inBallot, ofAccept, ofPromise, ofRefusal, RECENT } from './tell-acceptor.ts';

type Proposed = Proposal & { readonly adopted: Ballot | null };

export const tell = narration<typeof messages, typeof steps>({
  steps: { promise: ofPromise, refuse: ofRefusal, propose: ofProposal, accept: ofAccept, decide: ofWrongDecision },
  roles: { preparing: ofPrepare, choosing: ofEarlyChoice },
  events: { send: tellRetry, step: tellRetry, respond: ofAnswer },
});

/** A client is told another value than its own. */
function ofAnswer({ who, event, past, isOriginal }: AtEvent<'respond'>): Telling | undefined {
  const { value } = past.asked(event.operation);
  const { status, result } = past.answered(event.operation) ?? {};
  if (status !== 'ok' || result === value) return undefined;
  const plain = say`${who} asked for ${value}, but is told that ${result} is chosen.`;
  const informed = informedProposer(past, who);
  const why = informed
    ? say`${informed} knew that already, so it started no new ballot.`
    : isOriginal && 'Paxos chooses only one value, and every later request gets that one.';
  const text = joined([plain, why]);
  return { text, plain, title: `${who} gets another value`, weight: 'detail' };
}

/** The proposer that has just answered the client, if it had decided before the client first asked it for this. */
function informedProposer(past: Occasion['past'], client: string): string | undefined {
  const reply = lastReceived('Reply', past, ({ to }) => to === client);
  const decision = reply && lastStep('decide', past, ({ process }) => process === reply.from);
  if (reply === undefined || decision === undefined) return undefined;
  const isAsked = lastReceived(
    'Request',
    past.prefix(decision.id),
    ({ from, to, payload }) => from === client && to === reply.from && payload.request === reply.payload.request,
  );
  return isAsked ? undefined : reply.from;
}

function ofPrepare(at: Occasion): Telling | undefined {
  const { who, event, scenario, past } = at;
  const ballot = ballotStartedBy(event);
  if (ballot === undefined) return undefined;
  const isFirst = ballot.round === 1 || ballot.round === roundAtStart(who, scenario) + 1;
  const hasTimedOut = event.cause !== undefined && past.word(event.cause) === 'timeout';
  const text = hasTimedOut
    ? say`${who} times out. It <now>asks the acceptors</now> to promise a higher ballot, ${ballotText(ballot)}.`
    : say`${who} starts a Paxos attempt, ballot ${ballotText(ballot)}. It <now>asks the acceptors</now> to promise to refuse all lower ballots.`;
  const plain = say`${who} asks the acceptors to promise ballot ${ballotText(ballot)}.`;
  const telling = { text, plain, focus: { chain: 0 } };
  if (isFirst) return { ...telling, title: `${who} prepares` };
  return { ...(hasTimedOut && whyUnanswered(at)), ...(ofMinority(at) ?? { ...telling, title: `${who} tries again` }) };
}

/** The proposer tries again, while it is not in touch with a majority. */
function ofMinority({ who, scenario, world }: Occasion): Telling | undefined {
  if (scenario.faults.length === 0) return undefined;
  const acceptors = those('acceptor', scenario.processes);
  const reached = inReach(world(), who, acceptors).length;
  const needed = quorumsIn(scenario, who).promises;
  if (reached >= needed || needed > acceptors.length) return undefined;
  const fault = say`is in touch with ${reached > 0 ? 'only ' : ''}${reached} of ${count(acceptors.length, 'acceptor')}`;
  const isMinority = reached < majorityOf(acceptors.length);
  return {
    text: joined([
      say`${who} <fault>${fault}</fault>, and needs ${count(needed, 'promise')}.`,
      isMinority && 'It tries again, but in Paxos a minority cannot choose a value.',
    ]),
    title: isMinority ? 'No majority' : 'Too few acceptors',
    weight: 'harm',
    focus: { chain: 0, key: 'Promise', counted: { type: 'Promise' } },
  };
}

/** The role's own words speak of a majority. Without a delay, the proposal tells it. */
function ofEarlyChoice({ who, decided }: Occasion): Telling | undefined {
  const decision = decided(hasEnoughPromises);
  if (!decision?.departs || decided(adoptsValue)) return undefined;
  const text = say`${who} goes on with ${count(decision.facts.promises, 'promise')}, which is not a majority.`;
  return { text, title: 'Too few promises', despite: [hasEnoughPromises] };
}

function ofProposal(at: AtStep<Proposed>): Telling | undefined {
  const { who, detail, past, world, decided } = at;
  const { ballot, value, adopted } = detail;
  const state = stateIn(proposer, world(), who);
  if (state === undefined || !isSame(ballot, state.ballot)) return undefined;
  const { requested, promises, acceptors } = state;
  const focus = { chain: 0, key: 'Promise', counted: inBallot('Promise', ballot) };
  const proposes = {
    assumes: [replyCounts, keepsReport, storedBallot],
    rule: adoptsValue,
    title: `${who} proposes`,
    focus,
  };
  const majority = majorityOf(acceptors.length);
  if (promises.length < majority) {
    const text = say`${who} has a promise from only ${promises.length} of ${acceptors.length} acceptors. It needs ${majority}, but proposes ${value}.`;
    return { ...proposes, text, rule: hasEnoughPromises, despite: [hasEnoughPromises] };
  }
  const now = say`A majority has promised`;
  if (adopted === null && decided(ownIsRequested)?.departs) {
    const text = say`${now}. ${who} proposes ${value}, which <fault>no client has requested</fault>.`;
    const invention = { chain: 0, fault: inBallot('Accept', ballot) };
    return { ...proposes, text, weight: 'harm', rule: ownIsRequested, focus: invention };
  }
  if (adopted === null)
    return {
      ...proposes,
      text: say`<now>${now}</now> and reports no value. ${who} may propose its own: ${value}.`,
    };
  const reported = decided(adoptsValue)?.facts.reportedValue;
  if (value !== reported) {
    const text = say`The promises report ${reported}, which may have won already. ${who} <fault>ignores it</fault> and proposes its own ${value}.`;
    return { ...proposes, text, despite: [adoptsValue], weight: 'harm' };
  }
  if (requested === value) return { ...proposes, text: say`A promise reported ${value}: ${who} proposes it again.` };
  const why = say`A promise reports ${value}, so it must propose that value.`;
  const givesWay = { ...proposes, title: `${who} gives way`, why, weight: 'key' } as const;
  const reports = stepsIn('promise', past, RECENT).flatMap(({ process, detail }) =>
    promises.includes(process) && isSame(detail.ballot, ballot) && detail.accepted
      ? { process, ...detail.accepted }
      : [],
  );
  // An acceptor that has lost its disk no longer reports what it accepted.
  const reporters = reports.filter((one) => isSame(one.ballot, adopted)).map(({ process }) => process);
  const reporter = tellReporter(at, adopted, reporters);
  if (reporter !== undefined) {
    const text = say`${reporter.text} Its promise reports ${value}, so Paxos plays safe: ${who} <now>must propose</now> ${value}, not its own ${requested}.`;
    return { ...givesWay, text, focus: { ...focus, ...reporter.focus } };
  }
  const rival = reports.find((one) => one.value !== value && one.ballot.round < adopted.round);
  const news = rival
    ? say`${rival.value} from ballot ${rival.ballot.round} and ${value} from ballot ${adopted.round}. The newest`
    : say`${value}. That value`;
  const text = say`${who} wants ${requested}, but the promises report ${news} may have won already, so Paxos says that ${who} <now>must propose</now> ${value}.`;
  return { ...givesWay, text };
}

/** What is special about an acceptor that reports the value of this ballot. */
function tellReporter({ past }: Occasion, ballot: Ballot, reporters: readonly string[]): Telling | undefined {
  const accepts = stepsIn('accept', past, RECENT).filter(({ detail }) => isSame(detail.ballot, ballot));
  for (const { id, process, detail } of accepts.filter((one) => reporters.includes(one.process))) {
    const event = restartAfter(past, id);
    if (event !== undefined && past.word(event) !== 'wiped')
      return {
        text: say`${process} kept ${detail.value} on disk through its crash.`,
        focus: { notes: [{ event, words: `restarts with ${detail.value}`, tone: 'settled' }] },
      };
    if (accepts.length === 1)
      return { text: say`Only ${process} took ${detail.value} in ballot ${ballotText(ballot)}.` };
  }
  return undefined;
}

/** A decision is told only if it is wrong. */
function ofWrongDecision({
  who,
  detail: { ballot, value },
  scenario,
  past,
  decided,
}: AtStep<Proposal>): Telling | undefined {
  const focus = { chain: 0, effects: false, also: [inBallot('Accept', ballot)] };
  if (!wasRequested(value, { trace: past, scenario })) {
    const text = say`The acceptors have chosen “${value}”, but <fault>no client asked for it</fault>: ${ballot.process} made that value up. Agreement alone is not enough.`;
    return { text, title: 'An invented value wins', weight: 'harm', focus };
  }
  const other = lastStep('decide', past, ({ detail }) => detail.value !== value);
  if (other === undefined) return undefined;
  const { departs, facts } = decided(hasEnoughAccepts) ?? {};
  return {
    text: joined([
      say`<fault>Two values have won</fault>: ${who} decides ${value}, but ${other.process} has decided ${other.detail.value}.`,
      departs && say`Each needed only ${facts?.accepts} of ${facts?.acceptors} acceptors, not a majority.`,
    ]),
    despite: [hasEnoughAccepts, replyCounts],
    title: 'Two decisions',
    rule: hasEnoughAccepts,
    weight: 'harm',
    focus: { ...focus, notes: [{ event: other.id, words: 'decided before', tone: 'fault' }] },
  };
}
