/** The sentence of the moment: which phase begins, who takes over, and why it decides as it does. */

import {
  type ProcessId,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../core/sim/define.ts';
import { triggerOf } from '../common/past-events.ts';

import { tellRetry } from '../common/retries.ts';

import {
  about,
  type Decision,
  databasesText,
  isCoordinator,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
  stepsOf,
} from '../two-phase-commit/shared.ts';
import { coordinator } from './coordinator.ts';
import { stepOf, stepsIn } from './messages.ts';
import { stillTakesPart } from './monitors.ts';
import { participant } from './participant.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const { process = '' } = event;
  if (event.kind === 'crash')
    return ofCrash(process, world(), stateIn(coordinator, world(), process) ?? stateIn(participant, world(), process));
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
        ofSplit(process, step.detail, run) ??
        ofAllRestarted(event, trace) ??
        (isCoordinator(process) ? ofCoordinator(event, step.detail, run) : ofDatabase(event, step.detail, run, world()))
      );
  }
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
      focus: { chain: 1 },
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
  return {
    text: `${who}, the new coordinator, ${outcome}s: ${now}.`,
    title,
    weight: 'key',
    phrases: { now },
    focus: { chain: 0, counted: about('State', txn) },
  };
}
