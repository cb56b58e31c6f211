/** The coordinator above its databases: how far each has come, who leads now, and who has decided what. */

import type { Card, Cell, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf } from '../../toolkit.ts';
import {
  isCoordinator,
  latestTransaction,
  outcomeCells,
  type Resolution,
  type Transaction,
} from '../../two-phase-commit/shared.ts';
import { type Coordinator, coordinator } from '../algorithm/coordinator.ts';
import { type Participant, participant } from '../algorithm/participant.ts';

const PRECOMMIT: Cell = { text: 'precommit', color: 'following', style: 'dashed' };

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients } = run.scenario;
  const latest = latestTransaction(run);
  return {
    layout: { rows: [[...clients, ...processes.filter(isCoordinator)], processes.filter((id) => !isCoordinator(id))] },
    cards: cardsOf(world, (process) => {
      const [manager, database] = [stateOf(coordinator, process.snapshot), stateOf(participant, process.snapshot)];
      if (manager !== undefined) return coordinatorCard(process, manager, latest);
      return database === undefined ? clientCard(process, run.trace) : databaseCard(process, database, latest);
    }),
  };
}

function coordinatorCard({ snapshot, status }: ProcessState, state: Coordinator, latest: Transaction): Card {
  const { participants, yes, awaited, decided, txn, rules } = state;
  const { write } = latest;
  const of = participants.length;
  const outcome = decided.get(String(txn));
  const countsYes = !('vote-aborts' in rules);
  const rows = [
    { label: countsYes ? 'yes votes' : 'votes', count: yes.length, of },
    { label: 'precommit acks', count: yes.length === of ? of - awaited.length : 0, of },
    { label: 'decision', cells: outcomeCells(outcome), stable: true },
  ];
  if (outcome !== undefined || write === undefined) return { ...decidedLook(outcome, latest), rows };
  if (status !== 'up') return { rows };
  if (snapshot.value === 'recovering') return { rows, note: 'asks how it ended' };
  if (snapshot.value === 'precommitting') return { rows, note: 'waits for acks' };
  return { rows, note: countsYes ? 'needs a yes from all' : undefined };
}

function databaseCard(process: ProcessState, state: Participant, latest: Transaction): Card {
  const { prepared, values, decided, txn, progress } = state;
  const { write, votes } = latest;
  const shown = prepared?.txn ?? write?.txn;
  const isYes = txn === shown || votes.find((vote) => vote.process === process.id)?.detail.yes;
  const vote: Cell = isYes ? { text: 'yes', color: 'green' } : { text: 'no', color: 'red' };
  const phases = {
    label: 'so far',
    cells: [
      ...(isYes === undefined ? [] : [vote]),
      ...(txn === shown && progress === 'precommitted' ? [PRECOMMIT] : []),
    ],
  };
  if (prepared !== null) {
    const locked: Cell = { text: `${prepared.key}=${prepared.value}`, color: 'seeking', style: 'dashed' };
    const lock = { label: 'locked for', cells: [locked], stable: true };
    return { rows: [phases, { label: 'decision', cells: [{ text: '?' }] }, lock], note: waitingNote(process, state) };
  }
  const outcome = decided.get(String(shown));
  const cells = write !== undefined && Object.hasOwn(values, write.key) ? [`${write.key}=${values[write.key]}`] : [];
  const decision = { label: 'decision', cells: outcomeCells(outcome), stable: true };
  const note = txn === shown && !isCoordinator(state.leader) ? `gave up on ${state.line[0]}` : undefined;
  return { note, ...decidedLook(outcome, latest), rows: [phases, decision, { label: 'data', cells, stable: true }] };
}

function waitingNote({ snapshot, status }: ProcessState, { leader, progress }: Participant): string | undefined {
  if (status !== 'up') return undefined;
  if (snapshot.value === 'recovering') return 'asks how it ended';
  if (snapshot.value === 'asking') return 'has anybody precommitted?';
  if (snapshot.value === 'precommitting') return 'waits for acks';
  if (!isCoordinator(leader)) return `now follows ${leader}`;
  return progress === 'precommitted' ? 'is told that all voted yes' : undefined;
}

function decidedLook(outcome: Resolution | undefined, { decisions }: Transaction): Card {
  const other = decisions.find(({ detail }) => outcome !== undefined && detail.outcome !== outcome);
  if (other === undefined) return { role: '', tone: 'following' };
  return { role: '', tone: 'fault', note: `but ${other.process} ${other.detail.outcome}s` };
}
