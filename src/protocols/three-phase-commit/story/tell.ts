/** The sentence of the moment: which phase begins, who takes over, and why it decides as it does. */

import {
  eventsOfKind,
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
import { triggerOf } from '../../common/past-events.ts';

import { tellRetry } from '../../common/retries.ts';

import {
  about,
  type Cause,
  type Decision,
  databasesText,
  faultNote,
  isCoordinator,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
  stepsOf,
} from '../../two-phase-commit/shared.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { stepOf, stepsIn } from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';
import { stillTakesPart } from '../claims/claims.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const { process = '' } = event;
  if (event.kind === 'crash') return ofCrashOrBlock(process, world(), scenario);
  const isAsking = event.kind === 'send' && event.type === 'AskOutcome';
  if (isAsking && triggerOf(trace, event.id)?.kind === 'timer')
    return {
      text: `${process} has heard no decision since its restart, so it asks the others again.`,
      title: `${process} asks`,
      focus: { chain: 0 },
    };
  if (isAsking)
    return {
      text: `${process} is back from a crash with an unfinished transaction. It may not decide alone, so it asks the others.`,
      covers: (fault) =>
        (fault.kind === 'crash' || fault.kind === 'restart') &&
        fault.process === process &&
        withStatus(world(), 'up', [process]).length > 0,
      title: `${process} asks`,
      focus: { chain: 0 },
    };
  const step = stepOf(event);
  if (step === undefined) return tellRetry(event, world, trace);
  const run = { scenario, trace };
  switch (step.name) {
    case 'begin':
      return { ...ofBegin(process, step.detail), focus: { chain: 0 } };
    case 'vote':
      return ofVote(process, step.detail.yes, () => stateIn(participant, world(), process), step.detail.txn);
    case 'precommit':
      return ofPrecommit(process, step.detail.txn, stateIn(participant, world(), process)?.leader === process);
    case 'suspect':
      return ofSuspicion(process, step.detail.process, step.detail.txn, world());
    case 'take-over':
      return ofTakeOver(event, run);
    case 'decide':
      return (
        ofSplit(process, step.detail, run, (first) => causeOfSplit(step, first, run, world())) ??
        ofAllRestarted(event, trace) ??
        (isCoordinator(process) ? ofCoordinator(event, step.detail, run) : ofDatabase(event, step.detail, run, world()))
      );
  }
}

function ofCrashOrBlock(process: ProcessId, world: World, { flaws, processes }: Scenario): Telling | undefined {
  const crash = ofCrash(process, world, stateIn(coordinator, world, process) ?? stateIn(participant, world, process));
  const locked = processes.filter((one) => stateIn(participant, world, one)?.prepared);
  if (!crash || !isCoordinator(process) || !flaws.includes('no-termination') || locked.length === 0) return crash;
  return {
    ...crash,
    text: `${crash.text} Nobody may take over, so the data of ${databasesText(locked)} stay locked.`,
    weight: 'harm',
  };
}

function causeOfSplit(
  last: FoundStep<Decision>,
  first: FoundStep<Decision>,
  run: RunSoFar,
  world: World,
): Cause | undefined {
  const { trace, scenario } = run;
  const [commit, abort] = last.detail.outcome === 'commit' ? [last, first] : [first, last];
  const no = stepsOf(last.detail.txn, run).votes.find(({ detail }) => !detail.yes);
  if (no && scenario.flaws.includes('ignore-a-no'))
    return { text: `${no.process} voted no, but the coordinator went on.`, notes: [faultNote(no.id, 'ignored')] };
  if (isCoordinator(commit.process)) {
    const pause = eventsOfKind(trace, 'pause').findLast(
      (id) => id < abort.id && trace.lane(id) === trace.lane(commit.id),
    );
    const resume =
      pause && eventsOfKind(trace, 'resume').find((id) => id > pause && trace.lane(id) === trace.lane(pause));
    if (!resume || resume < abort.id) return undefined;
    return {
      text: `${commit.process} was only paused, but ${abort.process} decided without it.`,
      notes: [faultNote(resume, 'wakes up')],
    };
  }
  if (triggerOf(trace, last.id)?.kind === 'timer' && scenario.flaws.includes('decide-alone'))
    return { text: 'Each database decides alone: it commits only if it got the precommit.', notes: [] };
  if (scenario.flaws.includes('skip-precommit') && !hasPrecommitted(abort, trace))
    return {
      text: `${commit.process} committed before ${abort.process} had a precommit.`,
      notes: [faultNote(commit.id, 'too early')],
    };
  const isCutOff =
    withStatus(world, 'up', [first.process]).length > 0 && inReach(world, last.process, [first.process]).length === 0;
  if (!isCutOff || hasPrecommitted(abort, trace) || !hasPrecommitted(commit, trace)) return undefined;
  return {
    text: 'The two sides cannot reach each other, so each decides alone.',
    notes: [{ event: commit.id, words: 'has the precommit', tone: 'settled' }, faultNote(abort.id, 'has no precommit')],
  };
}

function hasPrecommitted({ process, detail }: FoundStep<Decision>, trace: Trace): boolean {
  return stepsIn('precommit', trace, { process }).some((one) => one.detail.txn === detail.txn);
}

function ofTakeOver({ id, process }: TraceEvent, { scenario, trace }: RunSoFar): Telling {
  const trigger = triggerOf(trace, id);
  const now = `${process} takes over`;
  const reason =
    trigger?.kind === 'receive' ? `${trigger.from} has timed out on its coordinator` : 'No decision has come in time';
  const isLast = scenario.processes.findLast((one) => !isCoordinator(one)) === process;
  return {
    text: `${reason}, so ${now}. ${isLast ? 'It is the last in line, and asks nobody.' : 'It asks the databases after it how far they have come.'}`,
    title: now,
    weight: 'key',
    phrases: { now },
    focus: { chain: 1 },
  };
}

function ofPrecommit(who: ProcessId, txn: number, hasTakenOver: boolean): Telling {
  if (hasTakenOver)
    return {
      text: `${who}, the new coordinator, has heard of a precommit. So it precommits too.`,
      title: 'Phase 2 again',
      focus: { chain: 1 },
    };
  if (!isCoordinator(who))
    return {
      text: `${who} precommits: it is told that all have voted yes. Its data stay locked.`,
      title: 'A precommit',
      focus: { chain: 1 },
    };
  return {
    text: `Phase 2: ${who} has every vote. It announces that with a precommit, but nobody commits yet.`,
    title: 'All have voted',
    phrases: { now: 'has every vote' },
    focus: { chain: 0, effects: false, counted: about('Vote', txn) },
  };
}

function ofSuspicion(who: ProcessId, suspect: ProcessId, txn: number, world: World): Telling {
  const isWrong = world.processes.some(
    ({ id, status, snapshot }) => id === suspect && stillTakesPart(status, snapshot, txn),
  );
  return {
    text: `${who} times out waiting for ${suspect}, and assumes a crash.${isWrong ? ` Wrong: ${suspect} has not crashed.` : ''}`,
    title: isWrong ? 'Wrong suspicion' : 'Timeout',
    weight: isWrong ? 'key' : 'turn',
  };
}

function ofCoordinator(event: TraceEvent, { txn, outcome }: Decision, run: RunSoFar): Telling {
  const { id, process: who = '' } = event;
  const trigger = triggerOf(run.trace, id);
  const title = `Decision: ${outcome}`;
  if (trigger?.kind === 'receive' && trigger.type === 'Decision')
    return {
      text: `${who} learns from ${trigger.from} how transaction ${txn} ended. It ${outcome}s too, and answers the client.`,
      title,
      focus: { chain: 1, effects: false },
    };
  if (outcome === 'abort') return ofAbort(event, txn, run);
  if (trigger?.kind === 'timer') {
    const silent = stepsIn('suspect', run.trace, { process: who, since: event.at }).filter(
      ({ detail }) => detail.txn === txn,
    );
    return {
      text: `At the timeout ${who} has no ack from ${databasesText(silent.map(({ detail }) => detail.process))}. It assumes a crash, and commits anyway.`,
      title: 'Commit without an ack',
      weight: 'key',
    };
  }
  const now = 'every database has precommitted';
  return {
    text: `Phase 3: ${now}, so ${who} commits and tells them.`,
    title,
    phrases: { now },
    focus: { chain: 0, effects: false, counted: about('Ack', txn) },
  };
}

function ofAllRestarted({ id, process }: TraceEvent, trace: Trace): Telling | undefined {
  const trigger = triggerOf(trace, id);
  if (trigger?.kind !== 'receive' || trigger.type !== 'Recovering') return undefined;
  return {
    text: `${process} hears that all others have also restarted without a decision, so it aborts.`,
    title: 'All have restarted',
    weight: 'key',
  };
}

function ofDatabase(event: TraceEvent, decision: Decision, run: RunSoFar, world: World): Telling {
  const { id, process: who = '' } = event;
  const { txn, outcome } = decision;
  const { trace, scenario } = run;
  const trigger = triggerOf(trace, id);
  const title = `${who} ${outcome}s`;
  if (trigger?.kind === 'timer' && scenario.flaws.includes('decide-alone'))
    return {
      text: `${who} times out and asks nobody. It has ${outcome === 'commit' ? 'a' : 'no'} precommit, so it ${outcome}s.`,
      title,
      weight: 'key',
    };
  const state = stateIn(participant, world, who);
  if (state?.txn !== txn || state.leader !== who) {
    const precommits = stepsIn('precommit', trace, { latest: scenario.processes.length }).filter(
      ({ detail }) => detail.txn === txn,
    );
    const isUsual =
      precommits.length === scenario.processes.length && isCoordinator(stepsOf(txn, run).decisions[0]?.process ?? '');
    const moral = isUsual ? 'Since phase 2 told them the votes, they could have finished without the coordinator.' : '';
    return ofExchange(event, decision, run) ?? ofEnd(who, decision, run, moral);
  }
  const rule =
    outcome === 'abort'
      ? 'it knows of no precommit'
      : `a precommit shows that all ${scenario.flaws.includes('ignore-a-no') ? 'have voted' : 'voted yes'}`;
  const now =
    trigger?.kind === 'receive' && trigger.type === 'Decision' ? `${trigger.from} already knows that decision` : rule;
  const precommit = stepsIn('precommit', trace, { process: who, latest: 1 }).filter(({ detail }) => detail.txn === txn);
  const notes = precommit.map(({ id: event }) => ({ event, words: 'all voted yes', tone: 'now' }) as const);
  return {
    text: `${who}, the new coordinator, ${outcome}s: ${now}. Unlike in two-phase commit, it need not wait for the old one.`,
    title,
    weight: 'key',
    phrases: { now },
    focus: { chain: 0, counted: about('State', txn), notes },
  };
}
