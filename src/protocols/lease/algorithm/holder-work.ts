/** What a holder does with its lease: read the value, work on it, write it back. */
import type { WithReading } from '../../../core/sim/define.ts';
import type { HolderContext, HolderOutcome } from './holder.ts';
import { type Fetch, type Of, send, step, type Write } from './messages.ts';

/** The lease was looked at and found valid: from here on the clock goes on and nobody looks. */
export function begin(context: HolderContext, _: WithReading): HolderOutcome {
  const number = context.number + 1;
  const reads: Fetch = { token: context.token, number };
  return [{ ...context, number }, [looked(context, true), send(context.resource, 'Fetch', reads)]];
}

export function isForThis({ token, number }: HolderContext, { payload }: Of<'Value' | 'Written'>): boolean {
  return payload.token === token && payload.number === number;
}

export function take(context: HolderContext, { payload }: Of<'Value'>): HolderOutcome {
  return [{ ...context, seen: payload.version, value: payload.value }, []];
}

/** The work is to add one: a lost update can be counted. */
export function write(context: HolderContext): HolderOutcome {
  const { token, number, seen, value, resource, options } = context;
  const payload: Write = { token, number, seen, value: value + 1 };
  return [context, [...(options.recheck ? [looked(context, true)] : []), send(resource, 'Write', payload)]];
}

export function looked({ token }: HolderContext, valid: boolean) {
  return step('check', { token, valid });
}
