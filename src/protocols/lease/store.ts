/** The store that grants the lease: one key with compare-and-swap and a time to live, on its own clock. */
import type { Effect, ProcessId, WithReading } from '../../core/sim/define.ts';
import { type Grant, type Of, type StoreEvent, send, step } from './messages.ts';
import type { LeaseInput } from './options.ts';

/** On stable storage before anybody hears of a grant. */
export interface StoreStable {
  /** The last token that was given out: the next is greater. */
  readonly token: number;
  readonly holder: ProcessId | null;
  /** The number of the request that brought the lease to its holder: a repetition is answered, not granted again. */
  readonly request: number;
}

export interface StoreContext extends StoreStable, Pick<LeaseInput, 'id' | 'options'> {
  readonly part: 'store';
  /** Reading of the own monotonic clock at which the lease ends. */
  readonly deadline: number;
  /** What is left of it as of the last grant or renewal, for the timer. */
  readonly remaining: number;
  readonly forgetsGrants: boolean;
  readonly neverExpires: boolean;
}

export type StoreOutcome = readonly [StoreContext, readonly Effect[]];

/**
 * After a restart the store cannot know how much of the lease has passed, so a holder has it whole once more:
 * waiting too long is slow, not wrong.
 */
export function createStore({ id, options, flaws, reading }: LeaseInput): StoreContext {
  return {
    part: 'store',
    id,
    options,
    token: 0,
    holder: null,
    request: 0,
    deadline: reading.monotonic + options.ttl,
    remaining: options.ttl,
    forgetsGrants: flaws.includes('forget-grants'),
    neverExpires: flaws.includes('never-expire'),
  };
}

export function stableStore({ token, holder, request, forgetsGrants }: StoreContext): StoreStable | undefined {
  return forgetsGrants ? undefined : { token, holder, request };
}

/** Nobody has it, or its holder asks anew because it has lost what it knew. */
export function mayGrant({ holder, request }: StoreStable, { from, payload }: Of<'Acquire'>): boolean {
  return holder === null || (holder === from && payload.request > request);
}

export function grant(context: StoreContext, { from, payload, reading }: Of<'Acquire'>): StoreOutcome {
  const { ttl } = context.options;
  const token = context.token + 1;
  const granted = prolonged({ ...context, token, holder: from, request: payload.request }, reading.monotonic);
  return [
    granted,
    [step('grant', { client: from, token, ttl }), send(from, 'Grant', answer(granted, payload.request, reading.wall))],
  ];
}

/** The same request again, its answer was lost: the same answer. One that is older or another's: no. */
export function repeatOrDeny(context: StoreContext, { from, payload, reading }: Of<'Acquire'>): StoreOutcome {
  const { holder, request, token } = context;
  if (holder === from && request === payload.request) {
    const left = context.deadline - reading.monotonic;
    return [context, [send(from, 'Grant', { ...answer(context, request, reading.wall), until: reading.wall + left })]];
  }
  return [context, deny(context, from, payload.request, token)];
}

export function isHeldUnder({ holder, token }: StoreStable, { from, payload }: Of<'Renew' | 'Release'>): boolean {
  return holder === from && token === payload.token;
}

export function renew(context: StoreContext, { from, payload, reading }: Of<'Renew'>): StoreOutcome {
  const { token, options } = context;
  return [
    prolonged(context, reading.monotonic),
    [
      step('renew', { client: from, token, ttl: options.ttl }),
      send(from, 'Renewed', answer(context, payload.request, reading.wall)),
    ],
  ];
}

export function denyRenewal(context: StoreContext, { from, payload }: Of<'Renew'>): StoreOutcome {
  return [context, deny(context, from, payload.request, payload.token)];
}

/** Also of a member of a group. */
export function deny(
  { id, options }: Pick<LeaseInput, 'id' | 'options'>,
  to: ProcessId,
  request: number,
  token: number,
) {
  return [step('deny', { client: to, token, ttl: options.ttl }), send(to, 'Deny', { request, store: id })];
}

export function release(context: StoreContext): StoreOutcome {
  return free(context, 'release');
}

export function expire(context: StoreContext): StoreOutcome {
  return free(context, 'expire');
}

/** The timer can be late, after a pause: what comes meanwhile finds the lease over all the same. */
export function isOver({ holder, deadline, neverExpires }: StoreContext, { reading }: WithReading): boolean {
  return holder !== null && !neverExpires && reading.monotonic >= deadline;
}

/** What a message finds: a lease that is over by the store's clock is gone before it is looked at. */
export function upToDate<Event extends StoreEvent>(
  rule: (context: StoreContext, event: Event) => StoreOutcome,
): (context: StoreContext, event: Event) => StoreOutcome {
  return (context, event) => {
    if (!isOver(context, event)) return rule(context, event);
    const [free, expired] = expire(context);
    const [next, effects] = rule(free, event);
    return [next, [...expired, ...effects]];
  };
}

function free(context: StoreContext, how: 'release' | 'expire'): StoreOutcome {
  const { holder, token, options } = context;
  return [{ ...context, holder: null }, [step(how, { client: holder, token, ttl: options.ttl })]];
}

function prolonged(context: StoreContext, now: number): StoreContext {
  const { ttl } = context.options;
  return { ...context, deadline: now + ttl, remaining: ttl };
}

function answer({ token, options }: StoreContext, request: number, wall: number): Grant {
  return { request, token, ttl: options.ttl, until: wall + options.ttl };
}
