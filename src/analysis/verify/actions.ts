/** Enumerates the actions that are enabled in a state. */
import type { Flights } from './flights.ts';
import type { Processes } from './processes.ts';
import { type Local, PROMPT } from './tables.ts';

/** The maximum number of timeouts and faults on any path. */
export interface Budget {
  readonly timeouts: number;
  readonly crashes: number;
  readonly duplicates: number;
  readonly losses: number;
  /** Maximum workload operations. Defaults to all. */
  readonly operations?: number;
  /** Also check the `atEnd` claims of user code, in quiescent states. */
  readonly atEnd?: boolean;
}

/** Offsets of the budget counters in a state row. */
export const USED = { timeouts: 0, crashes: 1, duplicates: 2, losses: 3 } as const;

export interface MessageAction {
  /** `miss` loses the message to a crash, which does not count against the loss budget. */
  readonly kind: 'deliver' | 'lose' | 'miss';
  readonly message: number;
  /** Selects among equal messages in flight: the number of them before this one. */
  readonly earlier: number;
  /** Duplicates the message: a copy stays in flight. */
  readonly keepsCopy: boolean;
}

export type Action = (
  | MessageAction
  | { readonly kind: 'timeout' | 'trigger'; readonly lane: number; readonly index: number }
  /** `restart` also starts a process that was paused at time 0. */
  | { readonly kind: 'ask' | 'skip' | 'crash' | 'restart'; readonly lane: number }
) & {
  /** The results of `pick` calls during the action, as list indices. Missing ones default to 0. */
  readonly choices?: readonly number[];
};

/** A global state with the settings of its search. */
export interface State {
  readonly processes: Processes;
  readonly flights: Flights;
  readonly locals: Int32Array;
  readonly used: Int32Array;
  readonly budget: Budget;
  /** By lane. */
  readonly mayCrash: readonly boolean[];
  /** Links are FIFO. */
  readonly inOrder: boolean;
  /** A message can be lost only if its sender crashes. */
  readonly isReliable: boolean;
  /** All reductions are off. */
  readonly isUnreduced: boolean;
  /** A claim reads which messages are in flight. */
  readonly seesMessages: boolean;
  /** Losses are explicit actions, because a lost message can be told from one that stays in flight. */
  readonly countsMessages: boolean;
}

/** The order is deterministic. */
export function actionsIn(state: State): Action[] {
  const actions: Action[] = [];
  const { flights, locals } = state;
  for (let index = flights.begin; index < flights.end; index += 1) addMessageActions(state, index, actions);
  for (let lane = 0; lane < locals.length; lane += 1) addProcessActions(state, lane, actions);
  return actions;
}

function addMessageActions(state: State, index: number, actions: Action[]): void {
  const { flights, used, budget, inOrder, seesMessages } = state;
  const message = flights.idAt(index);
  const isSet = !inOrder && !seesMessages;
  if (isSet && index > flights.begin && message === flights.idAt(index - 1)) return;
  const earlier = isSet ? 0 : flights.countEarlier(index);
  const { up, starts } = localAt(state, flights.at(index).to);
  const isNext = !inOrder || flights.isFirstOnLink(index);
  const mayCopy = (used[USED.duplicates] as number) < budget.duplicates;
  if (isNext && up && starts > 0) {
    actions.push({ kind: 'deliver', message, earlier, keepsCopy: false });
    if (mayCopy) actions.push({ kind: 'deliver', message, earlier, keepsCopy: true });
  }
  const kind = lossOf(state, index, isNext, up);
  if (kind === undefined) return;
  actions.push({ kind, message, earlier, keepsCopy: false });
  if (mayCopy && seesMessages) actions.push({ kind, message, earlier, keepsCopy: true });
}

/** The action that loses this message. undefined if it cannot be lost, or if that equals leaving it in flight. */
function lossOf(state: State, index: number, isNext: boolean, isUp: boolean): 'lose' | 'miss' | undefined {
  const { flights, used, budget } = state;
  if (!state.inOrder && !state.countsMessages) return undefined;
  // A crash clears the sender's retransmission queue, so a suffix of its stream may never arrive.
  if (state.isReliable) return flights.isLastOrphan(index) ? 'miss' : undefined;
  if (flights.at(index).tag === 'copy') return undefined;
  if (isNext && !isUp) return 'miss';
  return (isNext || state.seesMessages) && (used[USED.losses] as number) < budget.losses ? 'lose' : undefined;
}

function addProcessActions(state: State, lane: number, actions: Action[]): void {
  const { processes, used, budget } = state;
  const { up, starts, asked, operations, timers, triggers } = localAt(state, lane);
  if (!up) {
    if (processes.scenario.model.process !== 'crash-stop') actions.push({ kind: 'restart', lane });
    if (asked < operations) actions.push({ kind: 'skip', lane });
    return;
  }
  if (starts === 0) actions.push({ kind: 'restart', lane });
  else if (asked < operations && !onlyQueues(state, lane)) actions.push({ kind: 'ask', lane });
  if (starts > 0 && (used[USED.timeouts] as number) < budget.timeouts) {
    for (let index = 0; index < timers.length; index += 1) actions.push({ kind: 'timeout', lane, index });
    for (let index = 0; index < triggers.length; index += 1)
      if (triggers[index] !== triggers[index - 1]) actions.push({ kind: 'trigger', lane, index });
  }
  if (state.mayCrash[lane] && (used[USED.crashes] as number) < budget.crashes) actions.push({ kind: 'crash', lane });
}

/** Whether a busy client would only queue its next operation. Issuing it later is then equivalent. */
function onlyQueues(state: State, lane: number): boolean {
  const { processes, locals } = state;
  const { asked, answered, timers, invoked } = localAt(state, lane);
  if (state.isUnreduced || asked === answered || timers.length === 0) return false;
  const { next, sent, observations } = processes.react(locals[lane] as number, { kind: 'ask' });
  return sent.length + observations.length === 0 && (processes.locals[next] as Local).invoked.length === invoked.length;
}

/**
 * Whether the state is quiescent: only faults can still happen, regardless of the budget. A crashed process may stay
 * down. A timer that only resets itself does not count.
 */
export function isQuiescent(state: State): boolean {
  const { processes, flights, locals } = state;
  for (let index = flights.begin; index < flights.end; index += 1)
    if (!state.isReliable || localAt(state, flights.at(index).to).up) return false;
  return locals.every((local, lane) => {
    const { up, starts, asked, operations, triggers, timers } = localAt(state, lane);
    const isIdle = (index: number) => {
      const reaction = processes.react(local, { kind: 'timer', index });
      return (reaction.alternatives ?? [reaction]).every(
        ({ next, sent, observations }) => next === local && sent.length + observations.length === 0,
      );
    };
    if (!up) return true;
    if (starts === 0 || asked < operations || triggers.length > 0) return false;
    return timers.every(({ id }, index) => id === PROMPT || isIdle(index));
  });
}

function localAt({ processes, locals }: State, lane: number): Local {
  return processes.locals[locals[lane] as number] as Local;
}
