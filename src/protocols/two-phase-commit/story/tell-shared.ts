/** The sentences that two- and three-phase commit share. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type EventId,
  type FoundStep,
  type MessageQuery,
  type ProcessId,
  type RunSoFar,
  type Telling,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import type { EventNote } from '../../../core/sim/protocol/telling.ts';
import { triggerOf } from '../../common/past-events.ts';

import type { Database } from '../algorithm/database.ts';
import type { Resolution, Write } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import type { Voting } from '../algorithm/voting.ts';
import { databasesOf, missingVotes, stepsOf } from './history.ts';

export interface Decision {
  readonly txn: number;
  readonly outcome: Resolution;
}

export function about(type: string, txn: number): MessageQuery {
  return { type, where: (payload: Pick<Write, 'txn'>) => payload.txn === txn };
}

export function databasesText(ids: readonly ProcessId[]): string {
  return ids.length > 2 ? count(ids.length, 'database') : listOf(ids);
}

export function ofBegin(who: ProcessId, { key, value }: Write): Telling {
  const now = 'asks every database';
  return {
    text: `Phase 1: ${who} ${now} whether it can commit ${key}=${value}.`,
    title: 'Call for votes',
    phrases: { now },
    focus: { chain: 1, key: 'Prepare' },
  };
}

export function ofVote(who: ProcessId, isYes: boolean, state: () => Database | undefined, txn: number): Telling {
  const focus = { chain: 1, key: 'Vote' };
  const lock = isYes ? undefined : state()?.prepared;
  if (lock)
    return {
      text: `${who} votes no on transaction ${txn}: its data are locked for transaction ${lock.txn}.`,
      title: 'Locked: a no vote',
      weight: 'key',
      phrases: { fault: 'votes no' },
      focus,
    };
  return isYes
    ? {
        text: `${who} locks its data and votes yes. Now it is in doubt: it may neither commit nor abort alone.`,
        title: 'A yes vote',
        phrases: { now: 'votes yes' },
        focus,
      }
    : {
        text: `${who} votes no and aborts at once: nobody may commit without it.`,
        title: 'A no vote',
        weight: 'key',
        phrases: { fault: 'votes no' },
        focus,
      };
}

export function ofCrash(who: ProcessId, world: World, state: Voting | Database | undefined): Telling | undefined {
  const open = state && ('current' in state ? state.current : state.prepared);
  if (!open || withStatus(world, 'crashed', [who]).length === 0) return undefined;
  const fault = `${who} crashes`;
  const when = isCoordinator(who)
    ? `before it has decided transaction ${open.txn}`
    : `after its yes vote on transaction ${open.txn}, without knowing the decision`;
  return { text: `${fault} ${when}.`, phrases: { fault } };
}

/** Why a decision is split, with notes at the events that show it. */
export interface Cause {
  readonly text: string;
  readonly notes: readonly EventNote[];
}

export function faultNote(event: EventId, words: string): EventNote {
  return { event, words, tone: 'fault' };
}

/** `causeOf` gets the first decision that went the other way. */
export function ofSplit(
  who: ProcessId,
  { txn, outcome }: Decision,
  run: RunSoFar,
  causeOf: (first: FoundStep<Decision>) => Cause | undefined,
): Telling | undefined {
  const others = stepsOf(txn, run).decisions.filter(({ detail }) => detail.outcome !== outcome);
  const other = others.at(-1);
  if (other === undefined) return undefined;
  const cause = causeOf(others[0] ?? other);
  const fault = 'The decision is split';
  return {
    text: joined([
      cause?.text,
      `${fault}: ${who} ${outcome}s, but ${other.process} has ${outcome === 'commit' ? 'aborted' : 'committed'}.`,
      !cause && 'Neither can be undone.',
    ]),
    title: 'Split decision',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 1, effects: false, notes: cause?.notes },
  };
}

/** The coordinator aborts on a no, or at its timeout. */
export function ofAbort({ id, process: who = '' }: TraceEvent, txn: number, run: RunSoFar): Telling {
  const trigger = triggerOf(run.trace, id);
  const no = trigger?.kind === 'receive' ? trigger.from : undefined;
  const reason = no
    ? `${no} voted no`
    : `At the timeout no vote has come from ${databasesText(missingVotes(who, txn, run))}`;
  return {
    text: `${reason}, so ${who} aborts. A commit needs ${run.scenario.flaws.includes('ignore-a-no') ? 'a vote' : 'a yes'} from every database.`,
    title: no ? 'Decision: abort' : 'Timeout: abort',
    weight: 'key',
    phrases: { fault: `${who} aborts` },
    focus: { chain: 0, effects: false, counted: about('Vote', txn), missing: no ? undefined : about('Vote', txn) },
  };
}

/** A database decides on a question, or on the answer to its own. */
export function ofExchange(
  { id, process: who = '' }: TraceEvent,
  { txn, outcome }: Decision,
  { trace }: RunSoFar,
): Telling | undefined {
  const trigger = triggerOf(trace, id);
  if (trigger?.kind !== 'receive') return undefined;
  if (['AskOutcome', 'StateRequest', 'Elect'].includes(trigger.type))
    return {
      text: `${trigger.from} asks about transaction ${txn}. ${who} has no record of a vote on it, so it aborts and says so.`,
      title: 'No vote: abort',
      weight: 'key',
      focus: { chain: 1 },
    };
  const question = triggerOf(trace, trace.cause(trigger.id));
  if (trigger.type !== 'Decision' || question?.kind !== 'receive' || question.type !== 'AskOutcome') return undefined;
  const now = `learns the decision from ${trigger.from}`;
  const told = { phrases: { now }, focus: { chain: 2 } };
  return isCoordinator(trigger.from)
    ? {
        ...told,
        text: `${who} ${now}. It ${outcome}s transaction ${txn} and unlocks its data.`,
        title: 'The doubt ends',
      }
    : {
        ...told,
        text: `${who} has missed the decision, and asks around. It ${now}, and ${outcome}s without the coordinator.`,
        title: 'A database knows',
        weight: 'key',
      };
}

/** A database ends the transaction. Only the last one is a turn. `moral` is told after a commit. */
export function ofEnd(who: ProcessId, { txn, outcome }: Decision, run: RunSoFar, moral: string): Telling {
  const { faults, flaws } = run.scenario;
  const { votes, decisions } = stepsOf(txn, run);
  const focus = { chain: 1, effects: false };
  if (!databasesOf(run.scenario).every((id) => decisions.some(({ process }) => process === id)))
    return {
      text: `${who} ${outcome}s transaction ${txn}${votes.some(({ process, detail }) => process === who && detail.yes) ? ' and unlocks its data' : ''}.`,
      title: `${who} ${outcome}s`,
      weight: 'detail',
      focus,
    };
  if (outcome === 'abort')
    return {
      text: `${who} aborts too. Now every database has aborted transaction ${txn}, so it wrote nothing.`,
      title: 'All abort',
      focus,
    };
  const settled = 'all of them commit';
  return {
    text: joined([`Every database voted yes, and ${settled}.`, flaws.length === 0 && moral]),
    title: 'All commit',
    weight: faults.length === 0 ? 'key' : 'turn',
    phrases: { settled },
    focus: { ...focus, also: [about('Decision', txn)], settled: about('Decision', txn), context: [about('Vote', txn)] },
  };
}
