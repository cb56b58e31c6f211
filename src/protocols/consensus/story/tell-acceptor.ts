/** What an acceptor promises, refuses and accepts, and when that chooses a value. */

import { say, type Words } from '#say';
import { restartAfter } from '../../common/restarts.ts';
import type { AtStep, MessageQuery, ProcessId, Telling } from '../../toolkit.ts';
import { joined, lengthText, listOf, stateIn } from '../../toolkit.ts';
import { mayAccept, mayPromise, newPromise } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, isBelow, isSame } from '../algorithm/ballot.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import { lastStep, type Proposal, stepsIn } from '../algorithm/messages.ts';
import { keepsBallot, nextRound, proposer } from '../algorithm/proposer.ts';
import { chosenValues, quorumsIn } from './chosen.ts';

export const RECENT = { latest: 200 };

export function inBallot(type: string, ballot: Ballot): MessageQuery {
  return { type, where: (payload: Pick<Proposal, 'ballot'>) => isSame(payload.ballot, ballot) };
}

export function ofPromise({ who, detail }: AtStep<{ ballot: Ballot; accepted: Proposal | null }>): Telling {
  return {
    text: say`${who} promises ballot ${ballotText(detail.ballot)} and <now>reports that it has accepted</now> ${detail.accepted?.value ?? 'nothing'}.`,
    title: detail.accepted ? 'A value is reported' : 'A promise',
    weight: detail.accepted ? 'turn' : 'detail',
    rule: mayPromise,
    focus: { chain: 1, key: 'Promise' },
  };
}

export function ofRefusal(at: AtStep<{ ballot: Ballot; promised: Ballot }>): Telling {
  const { who, event, scenario, past, decided } = at;
  const { ballot, promised } = at.detail;
  const promise = lastStep(
    'promise',
    past,
    ({ process, detail }) => process === who && isSame(detail.ballot, promised),
  );
  const isStuck = promised.round > 1 && chosenValues({ scenario, trace: past }, RECENT).length === 0;
  const isOwn = ballot.process === promised.process;
  const cause = isOwn
    ? say`${ballot.process}’s retry overtook its own slow message`
    : say`${promised.process} outbid ${ballot.process}`;
  return {
    text: joined([
      say`${who} <fault>refuses</fault> ballot ${ballotText(ballot)}: it has promised ${ballotText(promised)}, which is higher.`,
      isStuck && say`${cause}, and Paxos has chosen nothing yet.`,
    ]),
    assumes: isOwn ? [nextRound, keepsBallot] : [],
    plain: say`${who} refuses ballot ${ballotText(ballot)}.`,
    title: `${ballot.process} is refused`,
    why: say`${who} has promised the higher ballot ${ballotText(promised)}.`,
    weight: 'key',
    rule: decided(mayPromise) ? mayPromise : mayAccept,
    focus: {
      chain: 1,
      key: 'Refuse',
      fault: { type: 'Refuse' },
      context: isStuck && !isOwn ? [{ type: 'Accept', from: promised.process, to: who }] : [],
      notes: [
        ...(isOwn ? [{ event: event.id, words: 'too late', tone: 'fault' } as const] : []),
        ...(promise ? [{ event: promise.id, words: `promises ${ballotText(promised)}`, tone: 'now' } as const] : []),
      ],
    },
  };
}

export function ofAccept(at: AtStep<Proposal>): Telling {
  return { ...(ofBrokenPromise(at) ?? ofLowerAccept(at) ?? ofCount(at)), rule: mayAccept };
}

function ofBrokenPromise({ who, detail: { ballot, value }, past }: AtStep<Proposal>): Telling | undefined {
  const promise = lastStep('promise', past, ({ process }) => process === who);
  if (promise === undefined || !isBelow(ballot, promise.detail.ballot)) return undefined;
  const rival = promise.detail.ballot.process;
  const restart = restartAfter(past, promise.id);
  const fault = 'breaks its promise';
  const notes = [
    { event: past.next('send', past.cause(promise.id)), words: `promises ${rival}`, tone: 'now' } as const,
    ...(restart ? [{ event: restart, words: 'forgets', tone: 'fault' } as const] : []),
  ];
  return {
    text: say`${who} promised ${rival} to refuse lower ballots${restart ? say`, but forgot that in a crash` : ''}. It <fault>${fault}</fault>, and accepts ${value} in a lower ballot.`,
    assumes: [mayPromise, newPromise],
    plain: say`${who} ${fault} to ${rival}, and accepts ${value} in a lower ballot.`,
    title: 'Broken promise',
    weight: 'harm',
    focus: { chain: 1, effects: false, notes },
  };
}

/** An acceptor gives up a chosen value for that of a lower ballot. */
function ofLowerAccept({
  who,
  event,
  detail: { ballot, value },
  scenario,
  past,
}: AtStep<Proposal>): Telling | undefined {
  const old = lastStep('accept', past, ({ id, process }) => process === who && id < event.id)?.detail;
  if (old === undefined || old.value === value || !isBelow(ballot, old.ballot)) return undefined;
  const chosen = chosenValues({ scenario, trace: past }, RECENT);
  if (chosen.length !== 1 || chosen[0]?.value !== old.value) return undefined;
  const context = [{ ...inBallot('Accept', old.ballot), to: who }];
  return {
    text: say`Paxos has chosen ${old.value}. But ${who} replaces it with ${value} <fault>from a lower ballot</fault>, which it should refuse.`,
    despite: [mayAccept],
    title: 'A lower ballot',
    weight: 'harm',
    focus: { chain: 1, effects: false, context, notes: [{ event: event.id, words: 'should refuse', tone: 'fault' }] },
  };
}

/** Counts the acceptors of the ballot, as no process can. */
function ofCount(at: AtStep<Proposal>): Telling {
  const { who, event, scenario, past } = at;
  const { ballot, value } = at.detail;
  const all = those('acceptor', scenario.processes).length;
  const { accepts: quorum, promises } = quorumsIn(scenario);
  const accepts = stepsIn('accept', past, RECENT);
  const votes = accepts.filter(({ detail }) => isSame(detail.ballot, ballot) && detail.value === value);
  const voters = [...new Set(votes.map(({ process }) => process))];
  const focus = { chain: 1, effects: false, also: [{ ...inBallot('Accept', ballot), to: voters }] };
  const other = chosenValues({ scenario, trace: past }, RECENT).find((one) => one.value !== value);
  const have = say`${voters.length === 1 ? 'has' : 'have'} accepted ${value}`;
  const now = say`${voters.length} of ${all} acceptors ${have}`;
  if (other !== undefined && voters.length >= quorum) {
    const text = say`${now}, so it is chosen. But ${other.value} was <fault>chosen before</fault>.`;
    return {
      text,
      despite: [mayAccept],
      title: 'Two values chosen',
      weight: 'harm',
      focus,
    };
  }
  if (other !== undefined && accepts.some(({ detail }) => isBelow(ballot, detail.ballot))) {
    const text = say`${listOf(voters)} ${have}, although ${other.value} is chosen. Accepted is not chosen: that takes ${quorum} acceptors in one ballot.`;
    return { text, title: 'Another value is accepted', weight: 'key', focus };
  }
  const replaced = other === undefined && tellReplacement(at, voters.length < quorum ? [who] : voters);
  if (voters.length < quorum && replaced) return { text: replaced, title: 'A value is replaced', focus };
  if (voters.length < quorum) {
    const text = say`${who} accepts ${value}. It needs ${quorum} acceptors in one ballot, and has ${voters.length}.`;
    return { text, title: `${who} accepts`, weight: 'detail', focus };
  }
  if (new Set(votes.filter((vote) => vote.at < event.at).map(({ process }) => process)).size >= quorum) {
    const text = joined([say`${now} in ballot ${ballotText(ballot)}. It was chosen already.`, replaced]);
    return { text, title: `${who} accepts too`, weight: replaced ? 'turn' : 'detail', focus };
  }
  const wasChosen = chosenValues({ scenario, trace: past.prefix(votes[0]?.id ?? 0) }, RECENT).length > 0;
  const isFirst = !accepts.some(({ detail }) => isBelow(detail.ballot, ballot));
  const calm = wasChosen ? undefined : tellCalm(at);
  const idea =
    isFirst &&
    quorum === majorityOf(all) &&
    promises === quorum &&
    'Paxos needs a majority twice: first to promise, then to accept.';
  return {
    text: calm
      ? say`${calm.text} ${now}: ${value} <settled>is chosen</settled>.`
      : joined([
          idea,
          say`${now} in ballot ${ballotText(ballot)}: ${value} <settled>is chosen</settled>${wasChosen ? ' again' : ''}.`,
          replaced,
        ]),
    title: isFirst ? 'A value is chosen' : 'A later ballot wins',
    weight: isFirst || calm ? 'key' : 'turn',
    focus: { ...focus, ...calm?.focus },
  };
}

/** One of the acceptors gives up another value at this instant. The caller has seen that no other value is chosen. */
function tellReplacement(
  { event, detail, past }: AtStep<Proposal>,
  acceptors: readonly ProcessId[],
): Words | undefined {
  for (const process of acceptors) {
    const [before, now] = stepsIn('accept', past, { process, latest: 2 });
    if (before === undefined || now?.at !== event.at) continue;
    const old = before.detail;
    if (old.value !== detail.value && isBelow(old.ballot, detail.ballot))
      return say`${process} accepts ${detail.value} after ${old.value}. It may: the ballot is higher, and ${old.value} was not chosen.`;
  }
  return undefined;
}

/** What has changed, when a value is chosen after earlier ballots have failed. */
function tellCalm({ event, detail: { ballot }, scenario, past, world }: AtStep<Proposal>): Telling | undefined {
  if (ballot.round === 1) return undefined;
  const { gst = 0 } = scenario.model;
  if (gst > 0 && gst <= event.at) {
    const unbounded = say`Until ${lengthText(gst)}, delays had no bound and no ballot won.`;
    return { text: say`${unbounded} Now ballot ${ballotText(ballot)} gets through.` };
  }
  const rival = world().processes.find(
    ({ id, status, snapshot }) => id !== ballot.process && status === 'up' && snapshot.value === 'refused',
  );
  const since = rival && past.steps('role').findLast((id) => past.lane(id) === rival.lane);
  if (rival === undefined || since === undefined) return undefined;
  const [shortest, longest] = stateIn(proposer, world(), rival.id)?.options.backoff ?? [];
  const words = shortest === longest ? 'waits' : say`waits a random time`;
  return {
    text: say`${rival.id} ${words} before it tries again, so ${ballot.process} can finish.`,
    focus: { notes: [{ event: since, words: String(words), tone: 'now' }] },
  };
}
