/** The sentences that two- and three-phase commit share. */

import { say, type Words } from '#say';
import { triggerOf } from '../../common/past-events.ts';
import type {
  AtStep,
  EventId,
  EventNote,
  FoundStep,
  MessageQuery,
  Occasion,
  ProcessId,
  Telling,
  Trace,
} from '../../toolkit.ts';
import { count, joined, listOf, whyUnanswered, withStatus } from '../../toolkit.ts';
import type { Database, NamedDatabase } from '../algorithm/database.ts';
import { type Decision, lastStep, type Transaction, type Vote, type Write } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { type Voting, voteAborts } from '../algorithm/voting.ts';
import { databasesOf, hasLostPrepare, missingVotes, stepsOf } from './history.ts';

export function about(type: string, txn: number): MessageQuery {
  return { type, where: (payload: Pick<Write, 'txn'>) => payload.txn === txn };
}

export function databasesText(ids: readonly ProcessId[]): string {
  return ids.length > 2 ? count(ids.length, 'database') : listOf(ids);
}

/** Whether a second transaction has begun. From then on every sentence and title says which one it means. */
function isOneOfSeveral(txn: number, past: Trace): boolean {
  return txn > 1 || (lastStep('begin', past)?.detail.txn ?? 1) > 1;
}

export function onTransaction(txn: number, past: Trace, preposition = 'on'): Words {
  return isOneOfSeveral(txn, past) ? say` ${preposition} transaction ${txn}` : '';
}

/** Adds the transaction's number to the title, which is all that an older row of the history shows. */
export function numbered<Detail extends Transaction>(tell: (at: AtStep<Detail>) => Telling) {
  return (at: AtStep<Detail>): Telling => {
    const told = tell(at);
    const { txn } = at.detail;
    return isOneOfSeveral(txn, at.past) ? { ...told, title: `${told.title} (#${txn})` } : told;
  };
}

export function faultNote(event: EventId, words: string): EventNote {
  return { event, words, tone: 'fault' };
}

export function ofBegin({ who, detail: { txn, key, value }, past }: AtStep<Write>): Telling {
  const text = say`Phase 1: ${who} <now>asks every database</now> whether it can commit ${key}=${value}${onTransaction(txn, past, 'as')}.`;
  return { text, title: 'Call for votes', focus: { chain: 1, key: 'Prepare' } };
}

/** `doubt` says what it means to be in doubt. */
export function ofVote(
  { who, detail: { txn, yes }, past }: AtStep<Vote>,
  state: () => Database | undefined,
  doubt: Words,
): Telling {
  const focus = { chain: 1, key: 'Vote' };
  if (yes) {
    const plain = say`${who} locks its data and <now>votes yes</now>${onTransaction(txn, past)}.`;
    const text = say`${plain} Now it is in doubt: ${doubt}.`;
    return { text, plain, title: 'A yes vote', focus };
  }
  const lock = state()?.prepared;
  const text = lock
    ? say`${who} <fault>votes no</fault> on transaction ${txn}: its data are locked for transaction ${lock.txn}.`
    : say`${who} <fault>votes no</fault>${onTransaction(txn, past)} and aborts at once: nobody may commit without it.`;
  return {
    text,
    plain: lock ? text : say`${who} votes no on transaction ${txn}, and aborts it.`,
    title: lock ? 'Locked: a no vote' : 'A no vote',
    weight: 'key',
    focus,
  };
}

/** Only a changed rule lets a database prepare a transaction that it has ended. */
export function tellDecidedBefore({ id, prepared, decided }: NamedDatabase): Words | undefined {
  const outcome = prepared && decided.get(String(prepared.txn));
  if (!prepared || !outcome) return undefined;
  return say`${id} ignores every decision on transaction ${prepared.txn}: it ${outcome === 'abort' ? 'aborted' : 'committed'} before its last yes vote, and never decides twice.`;
}

export function ofCrash({ who, world }: Occasion, state: Voting | Database | undefined): Telling | undefined {
  const open = state && ('current' in state ? state.current : state.prepared);
  if (!open || withStatus(world(), 'crashed', [who]).length === 0) return undefined;
  const when = isCoordinator(who)
    ? say`before it has decided transaction ${open.txn}`
    : say`after its yes vote on transaction ${open.txn}, without knowing the decision`;
  return { text: say`<fault>${who} crashes</fault> ${when}.` };
}

/** Why a decision is split, with notes at the events that show it. */
export interface Cause {
  readonly text: Words;
  readonly notes?: readonly EventNote[];
}

/** `causeOf` also gets the first decision that went the other way. */
export function ofSplit(
  at: AtStep<Decision>,
  causeOf: (at: AtStep<Decision>, first: FoundStep<Decision>) => Cause | undefined,
): Telling | undefined {
  const { txn, outcome } = at.detail;
  const others = stepsOf(txn, at).decisions.filter(({ detail }) => detail.outcome !== outcome);
  const other = others.at(-1);
  if (other === undefined) return undefined;
  const cause = causeOf(at, others[0] ?? other);
  const fault = say`The decision is split`;
  const split = say`<fault>${fault}</fault>: ${at.who} ${outcome}s${onTransaction(txn, at.past, 'in')}, but ${other.process} has ${outcome === 'commit' ? 'aborted' : 'committed'}.`;
  return {
    text: cause ? say`${cause.text} ${split}` : say`${split} Neither can be undone.`,
    plain: split,
    title: 'Split decision',
    weight: 'harm',
    focus: { chain: 1, effects: false, notes: cause?.notes },
  };
}

/** The coordinator aborts on a no, or at its timeout. */
export function ofAbort(at: AtStep<Decision>): Telling {
  const { event, who, scenario, past } = at;
  const { txn } = at.detail;
  const trigger = triggerOf(past, event.id);
  const abort = { weight: 'key' } as const;
  const focus = { chain: 0, effects: false, counted: about('Vote', txn) };
  if (trigger?.kind === 'receive') {
    const text = say`${trigger.from} voted no${onTransaction(txn, past)}, so <fault>${who} aborts</fault>. A commit needs a yes from every database.`;
    return { ...abort, text, title: 'Decision: abort', rule: voteAborts, focus };
  }
  const peers = missingVotes(who, txn, { scenario, trace: past });
  const silent = databasesText(peers);
  const text =
    silent === ''
      ? say`Every vote${onTransaction(txn, past)} has arrived, but ${who} has not committed. At the timeout <fault>it aborts</fault>.`
      : say`At the timeout no vote${onTransaction(txn, past)} has come from ${silent}, so <fault>${who} aborts</fault>. A commit needs every database’s vote.`;
  return {
    ...abort,
    ...whyUnanswered(at, { peers }),
    text,
    title: 'Timeout: abort',
    focus: { ...focus, missing: about('Vote', txn) },
  };
}

/** A database decides on a question, or on the answer to its own. */
export function ofExchange(at: AtStep<Decision>): Telling | undefined {
  const { event, who, past } = at;
  const { txn, outcome } = at.detail;
  const trigger = triggerOf(past, event.id);
  if (trigger?.kind !== 'receive') return undefined;
  if (['AskOutcome', 'StateRequest', 'Elect'].includes(trigger.type)) {
    const why = hasLostPrepare(txn, at)
      ? say`The “prepare” to ${who} was lost. It has not voted`
      : say`${who} has no record of a vote on it`;
    const text = say`${trigger.from} asks about transaction ${txn}. ${why}, so it aborts and says so.`;
    return { text, title: 'No vote: abort', weight: 'key', focus: { chain: 1 } };
  }
  const question = triggerOf(past, past.cause(trigger.id));
  if (trigger.type !== 'Decision' || question?.kind !== 'receive' || question.type !== 'AskOutcome') return undefined;
  const now = say`learns the decision from ${trigger.from}`;
  const answer = { focus: { chain: 2 } };
  if (isCoordinator(trigger.from))
    return {
      ...answer,
      text: say`${who} <now>${now}</now>. It ${outcome}s transaction ${txn} and unlocks its data.`,
      title: 'The doubt ends',
    };
  const isMissed = stepsOf(txn, at).decisions.some(({ process }) => isCoordinator(process));
  const start = isMissed
    ? say`${who} has missed the decision${onTransaction(txn, past)}, and asks around.`
    : say`The coordinator has made no decision${onTransaction(txn, past)}, so ${who} asks around.`;
  const learns = isMissed ? now : say`learns that ${trigger.from} has ${outcome === 'abort' ? 'aborted' : 'committed'}`;
  const text = say`${start} It <now>${learns}</now>, and ${outcome}s without the coordinator.`;
  return { ...answer, text, title: 'A database knows', weight: 'key' };
}

/** A database ends the transaction. Only the last one is a turn. `moral` is told after a commit, and `assumes` rules. */
export function ofEnd(at: AtStep<Decision>, moral: string | false, assumes: Telling['assumes']): Telling {
  const { who, detail, scenario, past } = at;
  const { txn, outcome } = detail;
  const { decisions } = stepsOf(txn, at);
  const focus = { chain: 1, effects: false };
  if (!databasesOf(scenario).every((id) => decisions.some(({ process }) => process === id)))
    return { text: say`${who} ${outcome}s transaction ${txn}.`, title: `${who} ${outcome}s`, weight: 'detail', focus };
  if (outcome === 'abort') {
    const text = say`${who} aborts too. Now every database has aborted transaction ${txn}, so it wrote nothing.`;
    return { text, title: 'All abort', focus };
  }
  const plain = say`Every database voted yes${onTransaction(txn, past)}, and <settled>all of them commit</settled>.`;
  return {
    text: joined([plain, moral]),
    assumes,
    plain,
    title: 'All commit',
    weight: scenario.faults.length === 0 ? 'key' : 'turn',
    focus: { ...focus, also: [about('Decision', txn)], settled: about('Decision', txn), context: [about('Vote', txn)] },
  };
}
