/** The sentence of the moment: the three phases, and each stage of a view change. */

import { say } from '#say';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, AtStep, FoundStep, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, joined, narration, stateIn, statesIn } from '../../toolkit.ts';
import { hasEnoughReplies } from '../algorithm/client.ts';
import { FAKE, liarsAt } from '../algorithm/lies.ts';
import {
  commandText,
  type Entry,
  isSameCommand,
  isSameProposal,
  lastReceived,
  lastStep,
  type messages,
  type Proposal,
  payloadAt,
  type Reply,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { isCommitted, isPrepared, votesAgain } from '../algorithm/phases.ts';
import { primaryOf, quorumSize } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary, slotOf } from '../algorithm/state.ts';
import { hasEnoughCalls, joinsOthers } from '../algorithm/view-change.ts';

const RECENT = { latest: 60 };
/** Draws only the messages that the sentence names. */
const QUIET = { chain: 0, effects: false };

/** A sentence that takes its numbers from the decisions is true of any version of these. */
const COUNTS = [quorumSize, isPrepared, isCommitted, joinsOthers, hasEnoughCalls, hasEnoughReplies];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    accept: (at) => (at.who === primaryOf(at.scenario.processes, at.detail.view) ? ofProposal(at) : ofPrePrepare(at)),
    prepared: ofPrepared,
    execute: (at) => ofCatchUp(at) ?? ofDisagreement(at) ?? ofExecution(at),
    'view-change': ofCall,
    'new-view': ofNewView,
    reject: ({ who, detail }) => ({
      text: say`${who} rejects view ${detail.view}: the new primary has left out a prepared request.`,
      title: 'New view rejected',
      weight: 'key',
      focus: { chain: 1 },
    }),
    stable: ({ who, detail }) => ({
      text: say`${who} learns that a quorum has executed everything up to number ${detail.seq}: a stable checkpoint.`,
      title: 'Stable checkpoint',
      focus: { chain: 0, counted: { type: 'Checkpoint' } },
    }),
  },
  events: { respond: ofAnswer, send: tellRetry, step: tellRetry },
});

function isLiar(process: ProcessId, { scenario, event }: Occasion): boolean {
  return liarsAt(scenario, event.at).includes(process);
}

/** Of replicas that take a step together, the story follows the first loyal backup. */
function isFollowed(at: Occasion, view: number, steps: readonly FoundStep<unknown>[]): boolean {
  const { processes } = at.scenario;
  const backups = processes.filter((id) => id !== primaryOf(processes, view) && !isLiar(id, at));
  return backups.find((id) => steps.some((step) => step.process === id && step.at === at.event.at)) === at.who;
}

function ofProposal({ who, past, detail: { view, seq, command } }: AtStep<Proposal>): Telling {
  const now = say`gives ${commandText(command)} the number ${seq}`;
  const text = lastStep('new-view', past, ({ detail }) => detail.view > view)
    ? say`${who} still acts as the primary of the old view ${view}, and <now>${now}</now>.`
    : say`${who}, the primary, <now>${now}</now>. Replicas execute requests in the order of their numbers.`;
  return { text, title: 'Primary orders', despite: COUNTS, focus: { chain: 1, key: 'PrePrepare' } };
}

function ofPrePrepare(at: AtStep<Proposal>): Telling | undefined {
  const { who, past, scenario, world } = at;
  const { view, seq, command } = at.detail;
  // A loyal primary that has lost its disk can also give a number twice.
  const deed = isLiar(primaryOf(scenario.processes, view), at) ? 'lies' : 'contradicts itself';
  const where = (one: Proposal) => one.seq === seq && one.view === view;
  for (const other of statesIn(replica, world())) {
    const { proposal } = slotOf(other, seq);
    if (proposal?.view === view && !isPrimary(other) && !isSameCommand(proposal.command, command))
      return {
        text: say`<fault>The primary ${deed}</fault>: it tells ${other.self.id} that number ${seq} is ${commandText(proposal.command)}, and ${who} that it is ${commandText(command)}.`,
        title: `Primary ${deed}`,
        despite: COUNTS,
        weight: 'harm',
        focus: { ...QUIET, also: [{ type: 'PrePrepare', where }] },
      };
  }
  if (isLiar(who, at)) return undefined;
  return {
    text: say`${who} hears that ${commandText(command)} is number ${seq}. The primary might lie, so it <now>tells the others what it heard</now>.`,
    title: 'Backups compare',
    despite: COUNTS,
    weight: isFollowed(at, view, stepsIn('accept', past, RECENT)) ? 'turn' : 'detail',
    focus: { chain: 1, key: 'Prepare' },
  };
}

function ofPrepared(at: AtStep<Proposal>): Telling {
  const { who, detail: proposal, past, world, decided } = at;
  const state = stateIn(replica, world(), who);
  const slot = state && slotOf(state, proposal.seq);
  const isAlone = slot?.committed === null && slot.commits.every((vote) => vote.replica === who);
  const { departs, facts } = decided(isPrepared) ?? {};
  const now = say`${who} has at least ${count((departs ? facts?.prepares : facts?.quorum) ?? 1, 'vote')}`;
  return {
    text: say`<now>${now}</now> for ${commandText(proposal.command)} as number ${proposal.seq}. It is prepared${isAlone ? say`, but does not know who else is` : ''}.`,
    title: 'First vote',
    despite: COUNTS,
    weight: isFollowed(at, proposal.view, stepsIn('prepared', past, RECENT)) ? 'turn' : 'detail',
    focus: { ...QUIET, counted: { type: 'Prepare', where: (vote: Proposal) => isSameProposal(vote, proposal) } },
  };
}

function ofCatchUp({ who, event, detail: { seq, command }, past }: AtStep<Entry>): Telling | undefined {
  if (!payloadAt('State', past, past.cause(event.id))) return undefined;
  return {
    text: say`A checkpoint shows ${who} that it is behind. It fetches the requests that it missed, and <settled>executes</settled> ${commandText(command)} as number ${seq}.`,
    title: `${who} catches up`,
    weight: 'key',
    focus: { chain: 2, effects: false },
  };
}

function loyalExecutions(at: Occasion, seq: number): readonly FoundStep<Entry>[] {
  return stepsIn('execute', at.past, RECENT).filter(
    ({ process, detail }) => detail.seq === seq && !isLiar(process, at),
  );
}

function ofExecution(at: AtStep<Entry>): Telling {
  const { who, detail, scenario, world, decided } = at;
  const view = stateIn(replica, world(), who)?.view ?? 0;
  const where = (vote: Proposal) => isSameProposal(vote, { ...detail, view });
  const followed = view === 0 && detail.seq === 1 ? 'key' : 'turn';
  const weight = isFollowed(at, view, loyalExecutions(at, detail.seq)) ? followed : 'detail';
  const executes = say`<settled>executes</settled> ${commandText(detail.command)}`;
  const commits = decided(isCommitted);
  if (commits === undefined)
    return {
      text: say`${who} is prepared and ${executes} at once, without asking who else is prepared.`,
      title: 'No second vote',
      weight,
      focus: { ...QUIET, counted: { type: 'Prepare', where } },
    };
  const { quorum, f } = commits.facts;
  const liars = f === 1 ? 'one replica lies' : say`${f} replicas lie`;
  const reason = say`In PBFT, ${quorum} of ${scenario.processes.length} votes are enough even if ${liars}.`;
  const plain = say`<now>${who} has at least ${count(commits.departs ? commits.facts.commits : quorum, 'commit vote')}</now>, and ${executes}.`;
  return {
    text: joined([plain, f > 0 && !decided(quorumSize)?.departs && reason]),
    assumes: [isPrepared, isCommitted, hasEnoughCalls],
    plain,
    title: 'Second vote',
    despite: COUNTS,
    weight,
    focus: { ...QUIET, counted: { type: 'Commit', where } },
  };
}

function ofDisagreement(at: AtStep<Entry>): Telling | undefined {
  const { who, event, scenario, decided } = at;
  const { seq, command } = at.detail;
  const rival = loyalExecutions(at, seq).find(
    (one) => one.process !== who && !isSameCommand(one.detail.command, command),
  );
  if (rival === undefined || isLiar(who, at)) return undefined;
  const isSequel = loyalExecutions(at, seq - 1).some((one) => one.process === who && one.at === event.at);
  const theirs = commandText(rival.detail.command);
  const quorum = decided(quorumSize);
  const notes = [
    { event: event.id, words: `#${seq} is ${commandText(command)}`, tone: 'fault' },
    { event: rival.id, words: `#${seq} is ${theirs}`, tone: 'fault' },
  ] as const;
  return {
    text: joined([
      say`<fault>Two loyal replicas disagree</fault>: ${who} executes ${commandText(command)} as number ${seq}, but ${rival.process} executed ${theirs}.`,
      quorum?.departs && say`Each needed only ${quorum.result} of ${scenario.processes.length} votes.`,
      decided(votesAgain)?.departs && 'Neither waited for commit votes.',
    ]),
    title: 'Replicas disagree',
    despite: COUNTS,
    weight: isSequel ? 'turn' : 'harm',
    rule: quorum?.departs ? isCommitted : undefined,
    focus: { chain: 1, effects: false, notes },
  };
}

function ofCall(at: AtStep<{ view: number; reason: 'timeout' | 'others' }>): Telling | undefined {
  const { who, detail, scenario } = at;
  if (isLiar(who, at)) return undefined;
  const why = detail.reason === 'timeout' ? 'times out' : 'joins the others';
  return {
    text: say`${who} ${why} and <now>asks for view ${detail.view}</now>, in which ${primaryOf(scenario.processes, detail.view)} is the primary.`,
    title: `Call for view ${detail.view}`,
    despite: COUNTS,
    rule: at.decided(joinsOthers)?.result ? joinsOthers : undefined,
    focus: { chain: 0 },
  };
}

function ofNewView({ who, event, detail, past, decided }: AtStep<{ view: number; kept: number }>): Telling {
  const { view, kept } = detail;
  const later = lastStep('new-view', past, (one) => one.detail.view > view);
  if (later !== undefined) {
    const text = say`${who} starts view ${view} and believes that it is the primary. But ${later.process} has already started view ${later.detail.view}.`;
    return { text, title: 'An outdated view', despite: COUNTS, focus: QUIET };
  }
  const since = past.steps('stable').length > 0 ? say` after their last checkpoint` : '';
  const calls = decided(hasEnoughCalls)?.facts.calls;
  const report =
    kept === 0
      ? say`None reports a prepared request${since}`
      : say`They report ${count(kept, 'prepared request')}${since}, which it must keep in place`;
  return {
    text: say`<now>${calls === 1 ? 'One replica asks' : say`${calls} replicas ask`} for a view change</now>, so ${who} is the new primary. ${report}.`,
    title: `${who} takes over`,
    despite: COUNTS,
    weight: 'key',
    rule: hasEnoughCalls,
    focus: {
      ...QUIET,
      notes: kept > 0 ? [{ event: event.id, words: `keeps ${count(kept, 'request')}`, tone: 'settled' }] : [],
      key: 'ViewChange',
      counted: { type: 'ViewChange', where: (one: Pick<Proposal, 'view'>) => one.view === view },
    },
  };
}

function ofAnswer({ who, event, scenario, past, decided }: AtEvent<'respond'>): Telling | undefined {
  const reply = payloadAt('Reply', past, past.cause(event.id));
  const replies = decided(hasEnoughReplies)?.facts.replies;
  if (reply === undefined || replies === undefined) return undefined;
  const { request, result } = reply;
  const now = replies === 1 ? say`takes the first reply` : say`has at least ${replies} equal replies`;
  const lie = lastReceived(
    'Reply',
    past,
    ({ to, payload }) => to === who && payload.request === request && payload.result === FAKE,
  );
  const counted = { type: 'Reply', where: (one: Reply) => one.request === request && one.result === result };
  const notes = lie && [{ event: lie.send, words: 'fake reply', tone: 'fault' } as const];
  if (result === FAKE)
    return {
      text: say`${who} ${now}, and believes a result that <fault>a liar made up</fault>.`,
      title: 'Client is fooled',
      despite: COUNTS,
      weight: 'harm',
      rule: hasEnoughReplies,
      focus: { ...QUIET, notes, counted },
    };
  return {
    text: joined([
      lie && say`${lie.from} sent <fault>a fake reply</fault>.`,
      say`${who} <settled>${now}</settled>, and accepts ${result ?? 'the result'}.`,
      replies > 1 && 'One liar alone cannot fool it.',
    ]),
    assumes: [quorumSize, isPrepared, isCommitted, hasEnoughCalls],
    plain: say`${who} ${now}, and accepts ${result ?? 'the result'}.`,
    title: result === null ? 'Client accepts' : 'Client reads',
    weight: liarsAt(scenario, event.at).length > 0 && result !== null ? 'key' : 'turn',
    focus: { ...QUIET, notes, counted, settled: counted },
  };
}
