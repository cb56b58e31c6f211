/**
 * The termination protocol (Bernstein, Hadzilacos, Goodman 1987, §7.5). All processes stand in one line, the coordinator
 * first. When a coordinator is silent, the next in line collects the states of those behind it and finishes for them.
 */
import { type ProcessId, type Reaction, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { type Database, end, type Resolution } from '../../two-phase-commit/shared.ts';
import { type Of, type Progress, send, step } from './messages.ts';
import { BOOK } from './options.ts';

export interface Termination extends Database {
  readonly id: ProcessId;
  readonly rules: RuleChanges;
  readonly line: readonly ProcessId[];
  /** The transaction of its latest yes. The fields below are about it. */
  readonly txn: number;
  /** Its coordinator. It ignores those earlier in line, whose last messages may still arrive. */
  readonly leader: ProcessId;
  readonly progress: Progress;
  /** As the new coordinator: whose answer is missing, and the states that it was told. */
  readonly awaited: readonly ProcessId[];
  readonly reports: Readonly<Record<ProcessId, Progress>>;
}

const rule = rulesOver(({ rules }: Termination) => rules, {
  precommitted: ['condition', 'this database has precommitted', ({ progress }) => progress === 'precommitted'],
  precommits: [
    'number',
    'the known states that are “precommitted”',
    (state) => statesOf(state).filter((one) => one === 'precommitted').length,
  ],
  states: ['number', 'the known states, with its own', (state) => statesOf(state).length],
});

function statesOf({ progress, reports }: Termination): readonly Progress[] {
  return [progress, ...Object.values(reports)];
}

function behind({ line }: Termination, process: ProcessId): readonly ProcessId[] {
  return line.slice(line.indexOf(process) + 1);
}

export function isFromLeader(state: Termination, { from, payload }: Of<'PreCommit' | 'StateRequest'>): boolean {
  return payload.txn === state.txn && (from === state.leader || behind(state, state.leader).includes(from));
}

export const decidesAlone = rule('decides-alone', {
  says: 'It makes no decision alone.',
  source: `${BOOK}, §7.5`,
  facts: ['precommitted'],
  gives: 'text',
  choices: ['commit', 'abort'],
  is: 'none',
});

export function decideAlone<State extends Termination>(state: State): Reaction<State> {
  return end(state, state.txn, decidesAlone(state) === 'commit' ? 'commit' : 'abort');
}

export const elects = rule('elects', {
  says: 'It turns to the next database in line.',
  source: `${BOOK}, §7.5`,
  is: 'true',
});

export function isNextInLine(state: Termination): boolean {
  return behind(state, state.leader)[0] === state.id;
}

export function suspectLeader<State extends Termination>(state: State): Reaction<State> {
  return [state, [step('suspect', { txn: state.txn, process: state.leader })]];
}

export function electNext<State extends Termination>(state: State): Reaction<State> {
  const [leader = state.id] = behind(state, state.leader);
  return [{ ...state, leader }, [send(leader, 'Elect', { txn: state.txn })]];
}

export function report<State extends Termination>(state: State, { from }: Of<'StateRequest'>): Reaction<State> {
  return [{ ...state, leader: from }, [send(from, 'State', { txn: state.txn, state: state.progress })]];
}

export function takeOver<State extends Termination>(state: State): Reaction<State> {
  const { id, txn } = state;
  const awaited = behind(state, id);
  return [
    { ...state, leader: id, awaited },
    [step('take-over', { txn }), ...awaited.map((to) => send(to, 'StateRequest', { txn }))],
  ];
}

export function countAnswer<State extends Termination>(state: State, { from }: Of<'State' | 'Ack'>): Reaction<State> {
  return [{ ...state, awaited: state.awaited.filter((id) => id !== from) }, []];
}

export function noteState<State extends Termination>(state: State, { from, payload }: Of<'State'>): Reaction<State> {
  return [{ ...state, reports: { ...state.reports, [from]: payload.state } }, []];
}

/** It goes on without those that are silent. */
export function suspectAwaited<State extends Termination>(state: State): Reaction<State> {
  return [{ ...state, awaited: [] }, state.awaited.map((process) => step('suspect', { txn: state.txn, process }))];
}

export function allAnswered({ awaited }: Termination): boolean {
  return awaited.length === 0;
}

/** If all are in doubt, nobody can have committed: a commit waits until all that are up have precommitted. */
export const mayCommit = rule('may-commit', {
  says: 'It goes on to commit if any database has precommitted. Otherwise it aborts.',
  source: `${BOOK}, §7.5`,
  facts: ['precommits', 'states'],
  is: 'precommits >= 1',
});

export function precommit<State extends Termination>(state: State): Reaction<State> {
  if (state.progress === 'precommitted') return [state, []];
  return [{ ...state, progress: 'precommitted' }, [step('precommit', { txn: state.txn })]];
}

/** Otherwise its own successor could find everybody in doubt after it has committed. */
export const repeatsPrecommit = rule('repeats-precommit', {
  says: 'Before it commits, it sends Precommit and waits for the acks.',
  source: `${BOOK}, §7.5, TR4`,
  is: 'true',
});

export function precommitOthers<State extends Termination>(state: State): Reaction<State> {
  const awaited = state.line.filter((id) => Object.hasOwn(state.reports, id));
  return [{ ...state, awaited }, awaited.map((to) => send(to, 'PreCommit', { txn: state.txn }))];
}

export function announce<State extends Termination>(state: State, outcome: Resolution): Reaction<State> {
  const { id, txn } = state;
  const [next, effects] = end(state, txn, outcome);
  return [next, [...effects, ...behind(state, id).map((to) => send(to, 'Decision', { txn, outcome }))]];
}
