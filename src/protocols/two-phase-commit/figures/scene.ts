/** The coordinator above its databases: the votes, the decision, and who is blocked without it. */

import type { Card, Cell, FoundStep, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, NO_CHANGES, stateOf } from '../../toolkit.ts';
import { coordinator, keepsCommit } from '../algorithm/coordinator.ts';
import { EARLIER_WRITE, progressAtStart } from '../algorithm/initial.ts';
import { isResolution, type Resolution, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { keepsVote, participant, whenInDoubt } from '../algorithm/participant.ts';
import { missingVotes, votesAndDecisions } from '../story/history.ts';

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients } = run.scenario;
  const latest = latestTransaction(run);
  return {
    layout: { rows: [[...clients, ...processes.filter(isCoordinator)], processes.filter((id) => !isCoordinator(id))] },
    cards: cardsOf(world, (process) => {
      if (process.client) return clientCard(process, run.trace);
      return isCoordinator(process.id)
        ? coordinatorCard(process, latest, run)
        : databaseCard(process, latest, run, world);
    }),
  };
}

export type Transaction = ReturnType<typeof latestTransaction>;

export function latestTransaction({ trace, scenario }: RunSoFar) {
  const earlier = progressAtStart(scenario).length > 0 ? EARLIER_WRITE : undefined;
  const write = stepsIn('begin', trace, { latest: 1 })[0]?.detail ?? earlier;
  const recent = votesAndDecisions({ trace, scenario }, { latest: 4 * scenario.processes.length });
  const votes = recent.votes.filter(({ detail }) => detail.txn === write?.txn);
  const decisions = recent.decisions.filter(({ detail }) => detail.txn === write?.txn);
  return { write, votes, decisions };
}

function hasCrashedSince(step: FoundStep<unknown> | undefined, { trace }: RunSoFar): boolean {
  if (step === undefined) return false;
  return trace.landmarks(step.id).some((id) => trace.kind(id) === 'crash' && trace.lane(id) === trace.lane(step.id));
}

export function outcomeCells(outcome: Resolution | undefined, style: Cell['style'] = 'solid'): readonly Cell[] {
  return outcome === undefined ? [] : [{ text: outcome, color: outcome === 'commit' ? 'green' : 'red', style }];
}

function coordinatorCard(
  { id, snapshot, status }: ProcessState,
  { write, decisions }: Transaction,
  run: RunSoFar,
): Card {
  const state = stateOf(coordinator, snapshot);
  const { yes = [], participants = [], current = null, rules = NO_CHANGES } = state ?? {};
  const decision = decisions.find(({ process }) => process === id);
  const outcome = decision?.detail.outcome;
  const stable = state !== undefined && keepsCommit(state);
  const forgot = !stable && hasCrashedSince(decision, run);
  const countsYes = !('vote-aborts' in rules || 'vote-counts' in rules);
  const needsAll = countsYes && !('enough-votes' in rules || 'vote-timeout' in rules);
  // It decides on the last vote without counting it.
  const count =
    decision && outcome === 'commit'
      ? participants.length -
        missingVotes(id, decision.detail.txn, { ...run, trace: run.trace.prefix(decision.id) }).length
      : yes.length;
  const rows = [
    { label: 'transaction', value: write && `${write.key}=${write.value}` },
    { label: countsYes ? 'yes received' : 'votes received', count, of: participants.length },
    {
      label: 'decision',
      cells: outcomeCells(outcome, forgot ? 'struck' : 'solid'),
      stable,
    },
  ];
  if (current !== null && status !== 'crashed')
    return {
      role: 'collects votes',
      tone: 'seeking',
      rows,
      note: needsAll ? 'commits only if all say yes' : undefined,
    };
  const presumes =
    !('coordinator-answer' in rules) && status === 'up' && write !== undefined && (outcome === undefined || forgot);
  return { role: '', tone: 'following', rows, note: presumes ? 'no record: answers abort' : undefined };
}

function databaseCard(
  { id, snapshot }: ProcessState,
  { write, votes, decisions }: Transaction,
  run: RunSoFar,
  world: World,
): Card {
  const { prepared = null, values = {}, rules = NO_CHANGES } = stateOf(participant, snapshot) ?? {};
  const vote = votes.find(({ process }) => process === id);
  const isYes = prepared !== null || vote?.detail.yes;
  const stable = keepsVote({ rules });
  const forgot = !stable && hasCrashedSince(vote, run);
  const cell: Cell = {
    text: isYes ? 'yes' : 'no',
    color: isYes ? 'green' : 'red',
    style: forgot ? 'struck' : undefined,
  };
  const voteRow = { label: 'vote', cells: isYes === undefined ? [] : [cell], stable };
  if (prepared !== null) {
    const isAlone = world.processes.some((one) => isCoordinator(one.id) && one.status !== 'up');
    const locked: Cell = { text: `${prepared.key}=${prepared.value}`, color: 'seeking', style: 'dashed' };
    const rows = [
      { label: 'decision', cells: [{ text: '?' }] },
      voteRow,
      { label: 'locked for', cells: [locked], stable },
    ];
    return {
      tone: 'seeking',
      rows,
      note: isAlone && !isResolution(whenInDoubt({ rules })) ? 'blocked: cannot decide' : undefined,
    };
  }
  const outcome = decisions.find(({ process }) => process === id)?.detail.outcome;
  const differs = outcome === 'abort' && decisions.some(({ detail }) => detail.outcome === 'commit');
  const key = write?.key ?? run.scenario.workload[0]?.key ?? 'x';
  const data = { label: 'data', cells: Object.hasOwn(values, key) ? [`${key}=${values[key]}`] : [], stable: true };
  const rows = [{ label: 'decision', cells: outcomeCells(outcome), stable: true }, voteRow, data];
  return {
    role: '',
    tone: differs ? 'fault' : 'following',
    rows,
    note: differs ? 'aborted, but others commit' : undefined,
  };
}
