/** The result of a test, computed from its tape alone. */
import { present } from '../../core/base/assert.ts';
import { timeText } from '../../core/base/words.ts';
import type { Mistake } from './mistake.ts';
import { isClient } from './settings.ts';
import type { Tape } from './tape.ts';
import { certainViolation, judge, judgementBy } from './workloads/judge.ts';
import type { Judgement, TestOperation } from './workloads/workload.ts';

export interface TestResult {
  readonly tape: Tape;
  /** Its indices are also those of the operations in the replay's trace. */
  readonly history: readonly TestOperation[];
  /** Undecided if there is a mistake. A run that was stopped cannot pass. */
  readonly judgement: Judgement;
  readonly mistake: Mistake | undefined;
  readonly messages: { readonly all: number; readonly betweenServers: number };
}

export function resultOf(tape: Tape): TestResult {
  const history = historyOf(tape.turns);
  const messages = countMessages(tape);
  return {
    tape,
    history,
    judgement: judgementOf(tape, history, messages.betweenServers),
    mistake: tape.mistake,
    messages,
  };
}

function judgementOf(tape: Tape, history: readonly TestOperation[], messages: number): Judgement {
  const { settings, mistake, stopped, duration } = tape;
  const unjudged = (why: string): Judgement =>
    judgementBy(
      { name: 'workload', verdict: 'undecided', message: `Undecided: ${why}.`, operations: [] },
      history,
      messages,
    );
  if (mistake !== undefined) return unjudged(`${mistake.node} ${mistake.detail}`);
  try {
    if (stopped === undefined) return judge(tape, history, messages);
    const violation = certainViolation(settings, history);
    if (violation === undefined) return unjudged(stopped);
    const notes = [...(violation.notes ?? []), `The test ended early, at ${timeText(duration)}: ${stopped}.`];
    return { ...judgementBy(violation, history, messages), notes };
  } catch (error) {
    // An edited tape can have operations that no client of this workload performs.
    return unjudged(`the history cannot be checked as ${settings.workload} (${String(error)})`);
  }
}

export function historyOf(turns: Tape['turns']): readonly TestOperation[] {
  const history: TestOperation[] = [];
  const latest = new Map<string, TestOperation>();
  let position = 0;
  for (const [at, client, , , actions] of turns) {
    for (const action of actions) {
      if (action[0] === 'invoke') {
        const [, node, f, value, final] = action;
        const operation: TestOperation = {
          client,
          node,
          f,
          value,
          final,
          status: 'unknown',
          result: null,
          invoke: position++,
          invokeAt: at,
          return: null,
          returnAt: null,
        };
        history.push(operation);
        latest.set(client, operation);
      } else if (action[0] === 'return') {
        const [, status, result, error] = action;
        const completion = { status, result, return: position++, returnAt: at, error: error ?? undefined };
        Object.assign(present(latest.get(client), 'operation that returns'), completion);
      }
    }
  }
  return history;
}

function countMessages({ turns }: Tape): TestResult['messages'] {
  const messages = { all: 0, betweenServers: 0 };
  for (const [, from, , , actions] of turns) {
    for (const [kind, to] of actions) {
      if (kind !== 'send') continue;
      messages.all += 1;
      if (!isClient(from) && !isClient(to)) messages.betweenServers += 1;
    }
  }
  return messages;
}
