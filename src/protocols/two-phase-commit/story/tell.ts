/** The sentence of the moment: who votes and decides what, and who cannot go on. */

import { say } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import { triggerOf } from '../../common/past-events.ts';
import { restartAfter } from '../../common/restarts.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtArrival, AtEvent, AtStep, FoundStep, Occasion, Rule, Telling } from '../../toolkit.ts';
import { inReach, isCut, listOf, narration, stateIn, statesIn, withStatus } from '../../toolkit.ts';
import { atTimeout, coordinator, coordinatorAnswer, keepsCommit } from '../algorithm/coordinator.ts';
import { peerAnswer, votesYes } from '../algorithm/database.ts';
import { type Decision, type messages, payloadAt, type steps } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { keepsVote, participant, whenInDoubt } from '../algorithm/participant.ts';
import { hasEnoughVotes, voteAborts, voteCounts } from '../algorithm/voting.ts';
import { databasesOf, stepsOf } from './history.ts';
import {
  about,
  type Cause,
  databasesText,
  faultNote,
  numbered,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
  onTransaction,
  tellDecidedBefore,
} from './tell-shared.ts';

/** The rules by which the coordinator commits. */
const COUNTING: readonly Rule[] = [voteCounts, voteAborts, hasEnoughVotes, atTimeout];
const ANSWERS = [coordinatorAnswer, peerAnswer];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    begin: numbered(ofBegin),
    vote: numbered((at) => ({
      ...ofVote(at, () => stateIn(participant, at.world(), at.who), say`it may neither commit nor abort alone`),
      rule: at.detail.yes ? undefined : votesYes,
      assumes: at.detail.yes ? [whenInDoubt] : COUNTING,
    })),
    decide: numbered((at) => ofIgnoredVote(at) ?? ofSplit(at, causeOfSplit) ?? ofDecision(at)),
  },
  arrivals: { Decision: ofIgnoredDecision },
  events: {
    crash: (at) => ofCoordinatorCrash(at) ?? ofCrash(at, stateIn(participant, at.world(), at.who)),
    send: ofSend,
    step: tellRetry,
  },
});

function ofDecision(at: AtStep<Decision>): Telling {
  const { who, detail, world, past, decided } = at;
  const on = onTransaction(detail.txn, past);
  if (decided(whenInDoubt)?.departs) {
    const text = say`${who} has heard no decision${on}. It guesses and ${detail.outcome}s, although it voted yes.`;
    return { text, title: `${who} guesses`, rule: whenInDoubt, despite: [whenInDoubt], weight: 'key' };
  }
  const moral = 'Each yes was a promise, so the coordinator could decide for all.';
  if (!isCoordinator(who))
    return ofWrongAnswer(at) ?? ofExchange(at) ?? ofEnd(at, moral, [...COUNTING, ...ANSWERS, whenInDoubt]);
  if (detail.outcome === 'abort') return ofAbort(at);
  const state = stateIn(coordinator, world(), who);
  const action =
    state && keepsCommit(state)
      ? say`writes “commit” to its disk, and then tells them`
      : say`tells them to commit, but writes nothing to disk`;
  return {
    text: say`Phase 2: ${who} <now>has a yes from every database</now>${on}. It ${action}.`,
    assumes: [voteCounts],
    plain: say`Phase 2: ${who} decides to commit${onTransaction(detail.txn, past, 'in')}, and tells the databases.`,
    title: 'Decision: commit',
    rule: hasEnoughVotes,
    focus: { chain: 0, effects: false, counted: about('Vote', detail.txn) },
  };
}

function ofIgnoredDecision({ who, payload, isOriginal, world }: AtArrival<Decision>): Telling | undefined {
  const state = isOriginal ? undefined : stateIn(participant, world(), who);
  const reason = state?.prepared?.txn === payload.txn && tellDecidedBefore(state);
  if (!reason) return undefined;
  return {
    text: say`${reason} Its data stay locked.`,
    title: 'The decision is ignored',
    weight: 'harm',
    focus: { chain: 1 },
  };
}

/** A database follows an answer that the original rule would not give. */
function ofWrongAnswer({ event, who, detail: { txn, outcome }, past, decided }: AtStep<Decision>): Telling | undefined {
  const answer = triggerOf(past, event.id);
  if (answer?.kind !== 'receive') return undefined;
  const send = past.cause(answer.id);
  if (!(decided(coordinatorAnswer, send) ?? decided(peerAnswer, send))?.departs) return undefined;
  const text = say`${answer.from} has answered “${outcome}”, so ${who} ${outcome}s transaction ${txn}.`;
  return {
    text,
    title: `${who} ${outcome}s`,
    why: say`${answer.from} has answered “${outcome}”.`,
    weight: 'key',
    despite: ANSWERS,
    focus: { chain: 2 },
  };
}

/** The coordinator commits without a yes from every database. */
function ofIgnoredVote(at: AtStep<Decision>): Telling | undefined {
  const { event, who, detail, scenario } = at;
  if (!isCoordinator(who) || detail.outcome !== 'commit') return undefined;
  if (!COUNTING.some((rule) => at.departed(rule))) return undefined;
  const cast = stepsOf(detail.txn, at).votes;
  const votes = cast.filter((vote) => vote.detail.yes);
  const databases = databasesOf(scenario);
  const yes = databases.filter((id) => votes.some(({ process }) => process === id));
  if (yes.length === databases.length) return undefined;
  const fault = say`${who} commits all the same`;
  return {
    text: say`${yes.length === 0 ? 'Nobody' : say`Only ${listOf(yes)}`} voted yes${onTransaction(detail.txn, at.past)}. <fault>${fault}</fault>, although a commit needs a yes from every database.`,
    title: votes.length < cast.length ? 'A vote is ignored' : 'A vote is missing',
    despite: COUNTING,
    weight: 'harm',
    focus: {
      chain: 0,
      effects: false,
      counted: about('Vote', detail.txn),
      notes: [faultNote(event.id, votes.length < cast.length ? 'should abort' : 'may not commit')],
    },
  };
}

function causeOfSplit(at: AtStep<Decision>, first: FoundStep<Decision>): Cause | undefined {
  const { event, who, detail, past, decided, departed } = at;
  if (decided(whenInDoubt)?.departs)
    return {
      text: say`${who} hears no decision, and guesses instead of waiting.`,
      notes: [faultNote(event.id, 'guesses')],
    };
  const isAsked = decided(peerAnswer) !== undefined;
  const isPresumed = decided(coordinatorAnswer, past.cause(past.cause(event.id)))?.result === 'abort';
  const crash = isAsked ? departed(keepsVote, who) : isPresumed && departed(keepsCommit);
  const forgotten = isAsked ? stepsOf(detail.txn, at).votes.find(({ process }) => process === who) : first;
  if (!crash || !forgotten || crash.event < forgotten.id) return undefined;
  const what = isAsked ? 'yes vote' : 'commit';
  return {
    text: say`${crash.process} forgot its ${what} in a crash, so it answers “abort”.`,
    notes: [faultNote(restartAfter(past, crash.event) ?? crash.event, `${what} forgotten`)],
  };
}

function ofCoordinatorCrash(at: Occasion): Telling | undefined {
  const state = stateIn(coordinator, at.world(), at.who);
  if (state?.current !== null || state.unconfirmed.every(({ by }) => by.length === 0)) return ofCrash(at, state);
  return { text: say`<fault>${at.who} crashes</fault> after it has decided to commit, before all have confirmed it.` };
}

function ofSend(at: AtEvent<'send'>): Telling | undefined {
  const { event, who, world } = at;
  if (event.type === 'AskOutcome' && isCoordinator(event.to)) return ofInquiry(at);
  if (isCoordinator(who)) return ofLateDecision(at);
  const retry = tellRetry(at);
  // While a database is in doubt, its sentence stays.
  return retry && statesIn(participant, world()).every(({ prepared }) => prepared === null) ? retry : undefined;
}

/** The coordinator repeats a commit, or presumes an abort. */
function ofLateDecision({ event, who, past, decided }: AtEvent<'send'>): Telling | undefined {
  const { txn, outcome } = payloadAt('Decision', past, event.id) ?? {};
  if (outcome === 'commit' && triggerOf(past, event.id)?.kind !== 'receive') {
    const text = say`${who} has no confirmation of transaction ${txn} from ${event.to}, so it sends “commit” again.`;
    return { text, title: 'Commit is sent again', weight: 'detail', focus: { chain: 0 } };
  }
  if (outcome !== 'abort' || !decided(coordinatorAnswer)) return undefined;
  const text = say`${event.to} asks about transaction ${txn}. ${who} has no record of a commit, so it answers “abort”.`;
  return { text, title: 'Presumed abort', rule: coordinatorAnswer, focus: { chain: 1 } };
}

/** It is blocked if no decision is under way, and nobody that it asks can give one. */
function ofInquiry({ event, who, world, past }: AtEvent<'send'>): Telling | undefined {
  const now = world();
  const state = stateIn(participant, now, who);
  if (!state?.prepared) return undefined;
  const { txn } = state.prepared;
  const asksAll = state.options.termination === 'cooperative';
  const waiting = statesIn(participant, now).flatMap(({ id, prepared }) => (prepared?.txn === txn ? id : []));
  const asked = inReach(now, who, [state.coordinator, ...(asksAll ? state.others : [])]);
  const isComing = comingMessages(now).some(
    ({ to, type, loss }) => type === 'Decision' && waiting.includes(to) && !loss,
  );
  const answersInDoubt = peerAnswer(state, { inDoubt: true, committed: false }) !== null;
  // A coordinator that cannot be asked may still send its decision.
  const isHeard = withStatus(now, 'up', [state.coordinator]).some((id) => !isCut(now, id, who));
  if (isComing || isHeard || asked.some((id) => answersInDoubt || !waiting.includes(id)))
    return {
      text: say`${who} has heard no decision${onTransaction(txn, past)}, so it asks for it.`,
      title: 'A database asks',
      rule: whenInDoubt,
    };
  const { status = 'up' } = now.processes.find(({ id }) => id === state.coordinator) ?? {};
  const absence = { up: 'out of reach', paused: 'paused', crashed: 'down' }[status];
  return {
    text: say`<fault>${who} is blocked</fault>${onTransaction(txn, past, 'in')}: ${state.coordinator} is ${absence}, and ${asksAll ? say`nobody in reach knows the decision` : say`nobody else is asked`}. The data of ${databasesText(waiting)} stay locked.`,
    title: 'Blocked',
    weight: status === 'up' ? 'key' : 'harm',
    focus: { notes: [faultNote(event.id, 'blocked')], rows: ['decision'] },
  };
}
