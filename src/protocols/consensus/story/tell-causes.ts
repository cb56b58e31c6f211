/** Why a ballot ends as it does: a duel, a restart, or a rule that is left out. */

import { joined, lengthText } from '../../../core/base/words.ts';
import type { MessageQuery, ProcessId, RunSoFar, Telling } from '../../../core/sim/define.ts';
import { isDownAtEnd } from '../../common/past-events.ts';
import { restartAfter } from '../../common/restarts.ts';
import { mayAccept } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, isBelow, isSame } from '../algorithm/ballot.ts';
import { those } from '../algorithm/cast.ts';
import { type Proposal, stepsIn } from '../algorithm/messages.ts';
import { hasEnoughAccepts, quorumsIn } from '../algorithm/quorum.ts';
import { chosenValues, wasRequested } from './chosen.ts';

export const RECENT = { latest: 200 };

export function inBallot(type: string, ballot: Ballot): MessageQuery {
  return { type, where: (payload: Pick<Proposal, 'ballot'>) => isSame(payload.ballot, ballot) };
}

export function ofRefusal(who: ProcessId, ballot: Ballot, promised: Ballot, run: RunSoFar): Telling {
  const promises = stepsIn('promise', run.trace, RECENT);
  const promise = promises.findLast(({ process, detail }) => process === who && isSame(detail.ballot, promised));
  const isStuck = promised.round > 1 && chosenValues(run, RECENT).length === 0;
  const isOwn = ballot.process === promised.process;
  const cause = isOwn
    ? `${ballot.process}’s retry overtook its own slow message`
    : `${promised.process} outbid ${ballot.process}`;
  const slow = isOwn ? run.trace.steps('refuse').slice(-1) : [];
  return {
    text: joined([
      `${who} refuses ballot ${ballotText(ballot)}: it has promised ${ballotText(promised)}, which is higher.`,
      isStuck && `${cause}, and Paxos has chosen nothing yet.`,
    ]),
    title: `${ballot.process} is refused`,
    weight: 'key',
    phrases: { fault: 'refuses' },
    focus: {
      chain: 1,
      key: 'Refuse',
      fault: { type: 'Refuse' },
      context: isStuck && !isOwn ? [{ type: 'Accept', from: promised.process, to: who }] : [],
      notes: [
        ...slow.map((event) => ({ event, words: 'too late', tone: 'fault' }) as const),
        ...(promise ? [{ event: promise.id, words: `promises ${ballotText(promised)}`, tone: 'now' } as const] : []),
      ],
    },
  };
}

export function ofBrokenPromise(who: ProcessId, { ballot, value }: Proposal, { trace }: RunSoFar): Telling | undefined {
  const [promise] = stepsIn('promise', trace, { process: who, latest: 1 });
  if (promise === undefined || !isBelow(ballot, promise.detail.ballot)) return undefined;
  const rival = promise.detail.ballot.process;
  const restart = restartAfter(trace, promise.id);
  const fault = 'breaks its promise';
  return {
    text: `${who} promised ${rival} to refuse lower ballots${restart ? ', but forgot that in a crash' : ''}. It ${fault}, and accepts ${value} in a lower ballot.`,
    title: 'Broken promise',
    rule: mayAccept,
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 1,
      effects: false,
      notes: [
        { event: trace.next('send', trace.cause(promise.id)), words: `promises ${rival}`, tone: 'now' },
        ...(restart ? [{ event: restart, words: 'forgets', tone: 'fault' } as const] : []),
      ],
    },
  };
}

/** An acceptor gives up a chosen value for that of a lower ballot. */
export function ofLowerAccept(who: ProcessId, { ballot, value }: Proposal, run: RunSoFar): Telling | undefined {
  const [before, now] = stepsIn('accept', run.trace, { process: who, latest: 2 });
  if (!before || !now || !isBelow(ballot, before.detail.ballot)) return undefined;
  const old = before.detail.value;
  const chosen = chosenValues(run, RECENT);
  if (old === value || chosen.length !== 1 || chosen[0]?.value !== old) return undefined;
  const fault = 'from a lower ballot';
  return {
    text: `Paxos has chosen ${old}. But ${who} replaces it with ${value} ${fault}, which it should refuse.`,
    title: 'A lower ballot',
    rule: mayAccept,
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 1,
      effects: false,
      context: [{ ...inBallot('Accept', before.detail.ballot), to: who }],
      notes: [{ event: now.id, words: 'should refuse', tone: 'fault' }],
    },
  };
}

/** The value is proposed although another is chosen, and an acceptor has gone back from that one to a lower ballot. */
export function ofRelapse(who: ProcessId, value: string, run: RunSoFar): Telling | undefined {
  const chosen = chosenValues(run, RECENT).find((one) => one.value !== value);
  for (const process of chosen?.of ?? []) {
    const [before, last] = stepsIn('accept', run.trace, { process, latest: 2 });
    if (!before || before.detail.value !== chosen?.value || last?.detail.value !== value) continue;
    if (!isBelow(last.detail.ballot, before.detail.ballot)) continue;
    const fault = 'from a lower ballot';
    return {
      text: `Paxos had chosen ${chosen.value}. But ${process} then accepted ${value} ${fault}, and now ${who} proposes ${value}: a second value.`,
      title: 'A second value',
      weight: 'harm',
      phrases: { fault },
      focus: {
        chain: 0,
        notes: [
          { event: last.id, words: 'should refuse', tone: 'fault' },
          { event: before.id, words: 'chosen', tone: 'settled' },
        ],
      },
    };
  }
  return undefined;
}

/** A decision is told only if it is wrong. */
export function ofWrongDecision(
  who: ProcessId,
  { ballot, value }: Proposal,
  { trace, scenario }: RunSoFar,
): Telling | undefined {
  const focus = { chain: 0, effects: false, also: [inBallot('Accept', ballot)] };
  if (!wasRequested(value, { trace, scenario })) {
    const fault = 'no client asked for it';
    const text = `The acceptors have chosen “${value}”, but ${fault}: ${ballot.process} made that value up. Agreement alone is not enough.`;
    return { text, title: 'An invented value wins', weight: 'harm', phrases: { fault }, focus };
  }
  const other = stepsIn('decide', trace, RECENT).findLast(({ detail }) => detail.value !== value);
  if (other === undefined) return undefined;
  const all = those('acceptor', scenario.processes).length;
  const quorum = quorumsIn(scenario).accepts;
  const fault = 'Two values have won';
  return {
    text: joined([
      `${fault}: ${who} decides ${value}, but ${other.process} has decided ${other.detail.value}.`,
      2 * quorum <= all && `Each needed only ${quorum} of ${all} acceptors, not a majority.`,
    ]),
    title: 'Two decisions',
    rule: hasEnoughAccepts,
    weight: 'harm',
    phrases: { fault },
    focus: { ...focus, notes: [{ event: other.id, words: 'decided before', tone: 'fault' }] },
  };
}

/** What is special about the acceptors that report the value of this ballot. */
export function tellReporters(
  ballot: Ballot,
  promises: readonly ProcessId[],
  { trace }: RunSoFar,
): Telling | undefined {
  const accepts = stepsIn('accept', trace, RECENT).filter(({ detail }) => isSame(detail.ballot, ballot));
  for (const { id, process, detail } of accepts.filter((one) => promises.includes(one.process))) {
    const event = restartAfter(trace, id);
    if (event !== undefined && trace.word(event) !== 'wiped')
      return {
        text: `${process} kept ${detail.value} on disk through its crash.`,
        focus: { notes: [{ event, words: `restarts with ${detail.value}`, tone: 'settled' }] },
      };
    if (accepts.length === 1) return { text: `Only ${process} took ${detail.value} in ballot ${ballotText(ballot)}.` };
  }
  return undefined;
}

/** What has changed, when a value is chosen after earlier ballots have failed. */
export function tellCalm({ process: winner, round }: Ballot, { trace, scenario }: RunSoFar): Telling | undefined {
  if (round === 1) return undefined;
  const { gst = 0 } = scenario.model;
  if (gst > 0 && gst <= trace.at(trace.length - 1))
    return {
      text: `Until ${lengthText(gst)}, delays had no bound and no ballot won. Now ballot ${round}.${winner} gets through.`,
    };
  for (const rival of those('proposer', scenario.processes).filter((id) => id !== winner)) {
    const id = trace.steps('role').findLast((one) => trace.lanes[trace.lane(one)] === rival);
    const event = id === undefined ? undefined : trace.event(id);
    if (event?.kind === 'step' && event.detail.role === 'refused' && !isDownAtEnd(trace, rival))
      return {
        text: `${rival} waits a random time before it tries again, so ${winner} can finish.`,
        focus: { notes: [{ event: event.id, words: 'waits a random time', tone: 'now' }] },
      };
  }
  return undefined;
}
