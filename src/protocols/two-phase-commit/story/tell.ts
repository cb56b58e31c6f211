/** The sentence of the moment: who votes and decides what, and who cannot go on. */

import { listOf } from '../../../core/base/words.ts';
import {
  type Decided,
  type FoundStep,
  inReach,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { isCausedByTimer, triggerOf } from '../../common/past-events.ts';

import { restartAfter } from '../../common/restarts.ts';
import { tellRetry } from '../../common/retries.ts';

import { atTimeout, coordinator, coordinatorAnswer } from '../algorithm/coordinator.ts';
import { votesYes } from '../algorithm/database.ts';
import { payloadAt, stepOf } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { participant, whenInDoubt } from '../algorithm/participant.ts';
import { hasEnoughVotes, voteAborts } from '../algorithm/voting.ts';
import { databasesOf, stepsOf } from './history.ts';
import {
  about,
  type Cause,
  type Decision,
  databasesText,
  faultNote,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
} from './tell-shared.ts';
import { databasesIn } from './work.ts';

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  trace: Trace,
  decided: Decided,
): Telling | undefined {
  const { process = '' } = event;
  if (event.kind === 'crash')
    return (
      ofCrashAfterCommit(process, world()) ??
      ofCrash(process, world(), stateIn(coordinator, world(), process) ?? stateIn(participant, world(), process))
    );
  if (event.kind === 'send') {
    if (event.type === 'AskOutcome' && isCoordinator(event.to)) return ofInquiry(event, world());
    if (isCoordinator(process)) return ofLateDecision(event, trace);
    const retry = tellRetry(event, world, trace);
    // While a database is in doubt, its sentence stays.
    return retry && databasesIn(world()).every(({ prepared }) => prepared === null) ? retry : undefined;
  }
  const step = stepOf(event);
  const run = { scenario, trace };
  switch (step?.name) {
    case 'begin':
      return ofBegin(process, step.detail);
    case 'vote':
      return {
        ...ofVote(process, step.detail.yes, () => stateIn(participant, world(), process), step.detail.txn),
        rule: step.detail.yes ? undefined : decided(votesYes) && votesYes,
      };
    case 'decide':
      return (
        ofIgnoredVote(step, run) ??
        ofSplit(process, step.detail, run, (first) => causeOfSplit(step, first, run)) ??
        ofDecision(event, step.detail, run, decided)
      );
    default:
      return tellRetry(event, world, trace);
  }
}

function causeOfSplit(
  { id, process: who, detail }: FoundStep<Decision>,
  first: FoundStep<Decision>,
  run: RunSoFar,
): Cause | undefined {
  const { trace } = run;
  if (isCausedByTimer(trace, id, 'inquiry'))
    return { text: `${who} hears no decision, and guesses instead of waiting.`, notes: [faultNote(id, 'guesses')] };
  const trigger = triggerOf(trace, id);
  if (detail.outcome === 'commit' || trigger?.kind !== 'receive') return undefined;
  const vote = stepsOf(detail.txn, run).votes.find((one) => one.process === who && one.detail.yes);
  const isAsked = trigger.type === 'AskOutcome';
  const forgotten = isAsked ? vote : trigger.type === 'Decision' && trigger.from === first.process ? first : undefined;
  const restart = forgotten && restartAfter(trace, forgotten.id);
  if (forgotten === undefined || restart === undefined) return undefined;
  const what = isAsked ? 'yes vote' : 'commit';
  return {
    text: `${forgotten.process} forgot its ${what} in a crash, so it answers “abort”.`,
    notes: [faultNote(restart, `${what} forgotten`)],
  };
}

function ofCrashAfterCommit(who: ProcessId, world: World): Telling | undefined {
  const state = stateIn(coordinator, world, who);
  const open = state?.current === null ? state.unconfirmed.at(-1) : undefined;
  if (open === undefined || withStatus(world, 'crashed', [who]).length === 0) return undefined;
  const fault = `${who} crashes`;
  return {
    text: `${fault} after it has decided to commit, with no confirmation yet from ${databasesText(open.by)}.`,
    phrases: { fault },
  };
}

/** The coordinator repeats a commit, or presumes an abort. */
function ofLateDecision(
  { id, process, to }: TraceEvent & { readonly kind: 'send' },
  trace: Trace,
): Telling | undefined {
  const decision = payloadAt('Decision', trace, id);
  if (decision === undefined) return undefined;
  const trigger = triggerOf(trace, id);
  if (decision.outcome === 'commit' && trigger?.kind !== 'receive')
    return {
      text: `${process} has no confirmation of transaction ${decision.txn} from ${to}, so it sends “commit” again.`,
      title: 'Commit is sent again',
      weight: 'detail',
      focus: { chain: 0 },
    };
  if (decision.outcome === 'commit' || trigger?.kind !== 'receive' || trigger.type !== 'AskOutcome') return undefined;
  return {
    text: `${to} asks about transaction ${decision.txn}. ${process} has no record of a commit, so it answers “abort”.`,
    title: 'Presumed abort',
    rule: coordinatorAnswer,
    focus: { chain: 1 },
  };
}

/** It is blocked if no decision is under way, and nobody that it asks can give one. */
function ofInquiry({ id: event, process: who = '' }: TraceEvent, world: World): Telling | undefined {
  const state = stateIn(participant, world, who);
  if (!state?.prepared) return undefined;
  const { txn } = state.prepared;
  const asksAll = state.options.termination === 'cooperative';
  const waiting = databasesIn(world)
    .filter(({ prepared }) => prepared?.txn === txn)
    .map(({ id }) => id);
  const asked = inReach(world, who, [state.coordinator, ...(asksAll ? state.others : [])]);
  const isComing = world.flights.some(({ to, type, loss }) => type === 'Decision' && waiting.includes(to) && !loss);
  if (isComing || asked.some((id) => !waiting.includes(id)))
    return { text: `${who} has heard no decision, so it asks for it.`, title: 'A database asks', rule: whenInDoubt };
  const { status = 'up' } = world.processes.find(({ id }) => id === state.coordinator) ?? {};
  const absence = { up: 'out of reach', paused: 'paused', crashed: 'down' }[status];
  return {
    text: `${who} is blocked: ${state.coordinator} is ${absence}, and ${asksAll ? 'nobody in reach knows the decision' : 'nobody else is asked'}. The data of ${databasesText(waiting)} stay locked.`,
    title: 'Blocked',
    weight: status === 'up' ? 'key' : 'harm',
    phrases: { fault: `${who} is blocked` },
    focus: { notes: [faultNote(event, 'blocked')] },
  };
}

/** The coordinator commits without a yes from every database. */
function ofIgnoredVote(
  { id: event, process: who, detail: { txn, outcome } }: FoundStep<Decision>,
  { scenario, trace }: RunSoFar,
): Telling | undefined {
  if (!isCoordinator(who) || outcome !== 'commit' || !scenario.flaws.includes('ignore-a-no')) return undefined;
  const votes = stepsOf(txn, { scenario, trace }).votes.filter(({ detail }) => detail.yes);
  const databases = databasesOf(scenario);
  const yes = databases.filter((id) => votes.some(({ process }) => process === id));
  if (yes.length === databases.length) return undefined;
  const fault = `${who} commits all the same`;
  return {
    text: `${yes.length === 0 ? 'Nobody' : `Only ${listOf(yes)}`} voted yes. ${fault}, although a commit needs a yes from every database.`,
    title: 'A vote is ignored',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 0, effects: false, counted: about('Vote', txn), notes: [faultNote(event, 'should abort')] },
  };
}

function ofDecision(event: TraceEvent, decision: Decision, run: RunSoFar, decided: Decided): Telling {
  const { id, process: who = '' } = event;
  const { txn, outcome } = decision;
  if (isCausedByTimer(run.trace, id, 'inquiry'))
    return {
      text: `${who} has heard no decision. It guesses and aborts, although it voted yes.`,
      title: `${who} guesses`,
      rule: whenInDoubt,
      weight: 'key',
    };
  if (!isCoordinator(who))
    return ofExchange(event, decision, run) ?? ofEnd(who, decision, run, 'A single “no” would have made all abort.');
  if (outcome === 'abort') return { ...ofAbort(event, txn, run), rule: decided(atTimeout) ? atTimeout : voteAborts };
  const now = 'has a yes from every database';
  const action = run.scenario.flaws.includes('forget-decision')
    ? 'tells them to commit, but writes nothing to disk'
    : 'writes “commit” to its disk, and then tells them';
  return {
    text: `Phase 2: ${who} ${now}. It ${action}.`,
    title: 'Decision: commit',
    rule: hasEnoughVotes,
    phrases: { now },
    focus: { chain: 0, effects: false, counted: about('Vote', txn) },
  };
}
