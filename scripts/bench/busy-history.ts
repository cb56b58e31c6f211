/** Generates seeded histories of a linearizable store for the benchmarks, and variants with one violation. */
import { effectOn, explains, type State } from '../../src/core/check/register.ts';
import type { Operation } from '../../src/core/model/trace/trace-event.ts';
import { draw } from '../../src/core/sim/randomness.ts';

interface Plan {
  readonly operation: Operation;
  readonly end: number;
  /** When it takes effect. */
  readonly at: number;
}

/** A client starts its next operation up to 5 ms after a reply. An operation takes 1 to 20 ms. Times are in µs. */
export function busyHistory(count: number, clients: number, keys: number, lostPermille = 0): readonly Operation[] {
  const plans = Array.from({ length: clients }, (_, client) =>
    plansOf(client, Math.ceil(count / clients), keys, lostPermille),
  );
  return answered(plans.flat(), count);
}

/** One register with five repeating values, as in Jepsen's etcd test, so that values do not reveal the order. */
export function registerHistory(count: number, clients: number, lostPermille: number): readonly Operation[] {
  const plans = Array.from({ length: clients }, (_, client) =>
    plansOf(client, Math.ceil(count / clients), 1, lostPermille),
  );
  const few = (text: string) => String(Math.floor(draw(1, `register/${text}`) * 5));
  const withFew = ({ value, expected, ...operation }: Operation): Operation => ({
    ...operation,
    ...(value === undefined ? {} : { value: few(value) }),
    ...(typeof expected === 'string' ? { expected: few(expected) } : {}),
  });
  return answered(
    plans.flat().map((plan) => ({ ...plan, operation: withFew(plan.operation) })),
    count,
  );
}

/**
 * Many clients that read, append and now and then write, as in the tests of Porcupine: three operations in ten take up
 * to 100 times as long as the others, so that dozens overlap.
 */
export function crowdedHistory(count: number, clients: number, keys: number): readonly Operation[] {
  const plans = Array.from({ length: clients }, (_, client) => {
    let now = 0;
    return Array.from({ length: count }, (_, number): Plan => {
      const chance = (what: string) => draw(1, `crowd/C${client + 1}/${number}/${what}`);
      const invoke = now + 1 + Math.floor(chance('wait') * 100);
      const end = invoke + 1 + Math.floor(chance('length') * (chance('slow') < 0.3 ? 100_000 : 1_000));
      now = end;
      const kind = chance('kind');
      const op = kind < 0.5 ? 'read' : kind < 0.96 ? 'append' : 'write';
      const asked = op === 'read' ? {} : { value: `x ${client} ${number} y` };
      const key = `k${Math.floor(chance('key') * keys)}`;
      return {
        operation: { client: `C${client + 1}`, op, key, ...asked, invoke, return: null, result: null, status: 'ok' },
        end,
        at: invoke + chance('effect') * (end - invoke),
      };
    });
  });
  return answered(plans.flat(), count);
}

/** The first `count` operations, each with the result that it has at its linearization point. */
function answered(plans: readonly Plan[], count: number): readonly Operation[] {
  const inOrder = [...plans].sort((a, b) => a.operation.invoke - b.operation.invoke).slice(0, count);
  const states = new Map<string, State>();
  const results = new Map<Plan, Operation['result']>();
  for (const plan of [...inOrder].sort((a, b) => a.at - b.at)) {
    const { operation } = plan;
    const state = states.get(operation.key) ?? null;
    const result = operation.op === 'read' ? state : operation.op === 'cas' ? explains(state, operation, true) : null;
    results.set(plan, result);
    states.set(operation.key, effectOn(state, operation));
  }
  return inOrder.map((plan) => {
    const { operation, end } = plan;
    return operation.status === 'unknown'
      ? operation
      : { ...operation, return: end, result: results.get(plan) ?? null };
  });
}

/** Makes a read in the middle of the history miss its second-to-last append. */
export function withLostAppend(operations: readonly Operation[]): readonly Operation[] {
  const lost = /x \d+ \d+ y(?=x \d+ \d+ y$)/;
  const index = operations.findIndex(
    ({ result }, at) => at > operations.length / 2 && typeof result === 'string' && lost.test(result),
  );
  return operations.map((operation, at) =>
    at === index ? { ...operation, result: String(operation.result).replace(lost, '') } : operation,
  );
}

/** Makes a read in the middle of the history return a value that was never written. */
export function withReadFromNowhere(operations: readonly Operation[]): readonly Operation[] {
  const index = operations.findIndex(
    ({ op, status }, at) => at > operations.length / 2 && op === 'read' && status === 'ok',
  );
  return operations.map((operation, at) => (at === index ? { ...operation, result: 'x - - y' } : operation));
}

/** Makes the last read return the first value ever written to its key. */
export function withStaleRead(operations: readonly Operation[]): readonly Operation[] {
  const index = operations.findLastIndex(({ op, status }) => op === 'read' && status === 'ok');
  const first = operations.find(({ op, key }) => op === 'write' && key === operations[index]?.key);
  return operations.map((operation, at) => (at === index ? { ...operation, result: first?.value ?? null } : operation));
}

function plansOf(client: number, count: number, keys: number, lostPermille: number): Plan[] {
  let now = 0;
  return Array.from({ length: count }, (_, number): Plan => {
    const chance = (what: string) => draw(1, `C${client + 1}/${number}/${what}`);
    const invoke = now + Math.floor(chance('wait') * 5_000);
    const end = invoke + 1_000 + Math.floor(chance('length') * 19_000);
    now = end;
    const kind = chance('kind');
    const op = kind < 0.5 ? 'read' : kind < 0.9 ? 'write' : 'cas';
    const value = `${client + 1}.${number}`;
    const asked = op === 'read' ? {} : op === 'write' ? { value } : { value, expected: `${client + 1}.${number - 1}` };
    const status = op !== 'read' && chance('lost') * 1000 < lostPermille ? 'unknown' : 'ok';
    const key = `k${Math.floor(chance('key') * keys)}`;
    return {
      operation: { client: `C${client + 1}`, op, key, ...asked, invoke, return: null, result: null, status },
      end,
      at: invoke + chance('effect') * (end - invoke),
    };
  });
}
