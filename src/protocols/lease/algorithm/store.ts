/** The store that grants the lease: one key with compare-and-swap and a time to live, on its own clock. */
import { type Effect, type ProcessId, rulesOver, type WithReading } from '../../toolkit.ts';
import { type Grant, type Of, type StoreEvent, send, step } from './messages.ts';
import { clientsJudge, type LeaseInput, type Terms, ttlOf } from './options.ts';

/** On stable storage before anybody hears of a grant. */
export interface StoreStable {
  /** The last token that was given out: the next is greater. */
  readonly token: number;
  readonly holder: ProcessId | null;
  /** The number of the request that brought the lease to its holder: a repetition is answered, not granted again. */
  readonly request: number;
}

/** What the rules read, in a single store and in a group. */
export type Lease = StoreStable & Pick<LeaseInput, 'rules'>;

export interface StoreContext extends Lease, Terms, Pick<LeaseInput, 'id'> {
  readonly part: 'store';
  /** Reading of the own monotonic clock at which the lease ends. */
  readonly deadline: number;
  /** What is left of it as of the last grant or renewal, for the timer. */
  readonly remaining: number;
  /** With `expiry=clients`: counts the changes of the record. */
  readonly version: number;
}

export type StoreOutcome = readonly [StoreContext, readonly Effect[]];

const rule = rulesOver(({ rules }: Lease) => rules, {
  client: ['process', 'the sender of the message'],
  token: ['number', 'the token in the message'],
  request: ['number', 'the number of this request; each client counts its own'],
  timestamp: ['number', 'the store’s time of day, in ms'],
  holder: ['process', 'the client that has the lease', ({ holder }) => holder],
  lastToken: ['number', 'the token of the last grant, or 0', ({ token }) => token],
  lastRequest: ['number', 'the number of the request that was granted last', ({ request }) => request],
});

/**
 * After a restart the store cannot know how much of the lease has passed, so a holder has it whole once more:
 * waiting too long is slow, not wrong.
 */
export function createStore(input: LeaseInput<Partial<Pick<Lease, 'holder'>>>): StoreContext {
  const { id, options, optionsByProcess = {}, rules, stable, reading } = input;
  const ttl = ttlOf(input, stable?.holder);
  return {
    part: 'store',
    id,
    options,
    optionsByProcess,
    token: 0,
    holder: null,
    request: 0,
    deadline: reading.monotonic + ttl,
    remaining: ttl,
    version: 0,
    rules,
  };
}

export const keepsToken = rule('keeps-token', {
  says: 'A single store’s last token stays on disk.',
  source: 'Kleppmann, chapter 8, “Fencing tokens”',
  is: 'true',
});

export const keepsHolder = rule('keeps-holder', {
  says: 'A single store remembers the holder, whose lease starts anew at the restart.',
  source: 'After Gray and Cheriton 1989, whose server waits out the longest lease instead',
  is: 'true',
});

export function stableStore(context: StoreContext): Partial<StoreContext> {
  const { token, holder, request, version } = context;
  return {
    ...(keepsToken(context) && { token }),
    ...(keepsHolder(context) && { holder, request }),
    ...(clientsJudge(context) && { version }),
  };
}

export const mayGrant = rule('may-grant', {
  says: 'The lease is free, or its holder asks anew.',
  source: 'Gray and Cheriton 1989',
  facts: ['client', 'holder', 'request', 'lastRequest'],
  is: 'holder = none or client = holder and request > lastRequest',
});

export const nextToken = rule('next-token', {
  says: 'Each grant has a higher token than the one before.',
  source: 'Kleppmann, chapter 8, “Fencing tokens”',
  facts: ['lastToken', 'request', 'timestamp'],
  gives: 'number',
  is: 'lastToken + 1',
});

/** At least 1, because 0 stands for no token. */
export function tokenFor(lease: Lease, { payload: { request }, reading }: Of<'Acquire'>): number {
  return Math.max(1, nextToken(lease, { request, timestamp: Math.floor(reading.wall / 1000) }));
}

export function grant(context: StoreContext, event: Of<'Acquire'>): StoreOutcome {
  const { from, payload, reading } = event;
  const ttl = ttlOf(context, from);
  const token = tokenFor(context, event);
  const granted = prolonged({ ...context, token, holder: from, request: payload.request }, reading.monotonic);
  const reply = send(from, 'Grant', answer(granted, payload.request, reading.wall));
  return [granted, [step('grant', { client: from, token, ttl }), reply]];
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

export const mayRenew = rule('may-renew', {
  says: 'Only the holder may renew, with its current token.',
  source: 'After the Redis manual, “Distributed Locks with Redis”',
  facts: ['client', 'holder', 'token', 'lastToken'],
  is: 'client = holder and token = lastToken',
});

export function renew(context: StoreContext, { from, payload, reading }: Of<'Renew'>): StoreOutcome {
  const { holder, token } = context;
  const ttl = ttlOf(context, holder);
  const reply = send(from, 'Renewed', answer(context, payload.request, reading.wall));
  return [prolonged(context, reading.monotonic), [step('renew', { client: holder, token, ttl }), reply]];
}

export function denyRenewal(context: StoreContext, { from, payload }: Of<'Renew'>): StoreOutcome {
  return [context, deny(context, from, payload.request, payload.token)];
}

/** Also of a member of a group. */
export function deny(store: Terms & Pick<LeaseInput, 'id'>, to: ProcessId, request: number, token: number) {
  return [step('deny', { client: to, token, ttl: ttlOf(store, to) }), send(to, 'Deny', { request, store: store.id })];
}

export const mayRelease = rule('may-release', {
  says: 'Only the holder may release, with its current token.',
  source: 'Redis manual, “Distributed Locks with Redis”',
  facts: ['client', 'holder', 'token', 'lastToken'],
  is: 'client = holder and token = lastToken',
});

export function release(context: StoreContext, { from }: Of<'Release'>): StoreOutcome {
  return free(context, 'release', from);
}

export const expires = rule('expires', {
  says: 'The store ends the lease, without asking its holder.',
  source: 'Gray and Cheriton 1989',
  is: 'true',
});

export function expire(context: StoreContext): StoreOutcome {
  return free(context, 'expire', context.holder);
}

/** The timer can be late, after a pause: what comes meanwhile finds the lease over all the same. */
export function isOver(context: StoreContext, { reading }: WithReading): boolean {
  return context.holder !== null && reading.monotonic >= context.deadline && expires(context);
}

/** What a message finds: a lease that is over by the store's clock is gone before it is looked at. */
export function upToDate<Event extends StoreEvent>(
  handle: (context: StoreContext, event: Event) => StoreOutcome,
): (context: StoreContext, event: Event) => StoreOutcome {
  return (context, event) => {
    if (!isOver(context, event)) return handle(context, event);
    const [free, expired] = expire(context);
    const [next, effects] = handle(free, event);
    return [next, [...expired, ...effects]];
  };
}

function free(context: StoreContext, how: 'release' | 'expire', client: ProcessId | null): StoreOutcome {
  const { token } = context;
  return [{ ...context, holder: null }, [step(how, { client, token, ttl: ttlOf(context, client) })]];
}

function prolonged(context: StoreContext, now: number): StoreContext {
  const ttl = ttlOf(context, context.holder);
  return { ...context, deadline: now + ttl, remaining: ttl };
}

function answer(context: StoreContext, request: number, wall: number): Grant {
  const ttl = ttlOf(context, context.holder);
  return { request, token: context.token, ttl, until: wall + ttl };
}
