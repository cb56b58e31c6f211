/** One that wants the lease: asks for it, believes in it by its own clock, renews it, works under it, loses it. */

import type { ClockReading, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { chart, drawWithin, nextServer, present, rulesOver } from '../../toolkit.ts';
import { resourceOf, storesOf } from './cast.ts';
import { type Fetch, type HolderEvent, type Of, send, step, type Write } from './messages.ts';
import { clientsJudge, type LeaseInput, type Terms } from './options.ts';
import { ifUnchanged, isAvailable, noteVersion, type Watched } from './takeover.ts';
import { shownToken, updatedValue } from './update.ts';

/** A request to the store that is under way. */
interface Asked {
  readonly request: number;
  /** The own clocks when it was sent for the first time: what the lease is counted from. */
  readonly at: ClockReading;
}

export interface HolderContext extends Terms, Pick<LeaseInput, 'id' | 'seed' | 'rules'> {
  readonly part: 'holder';
  readonly stores: readonly ProcessId[];
  readonly resource: ProcessId;
  /** Survives a crash, or a new request could be taken for an old one's repetition. */
  readonly request: number;
  /** How often it has waited for its next try, for addresses of chance. */
  readonly waits: number;
  /** The store that is asked: where there are several, the one that granted last. */
  readonly store: ProcessId;
  readonly asked: Asked | null;
  /** The lease as it believes it to be; token 0: none. */
  readonly token: number;
  readonly heldSince: number;
  /** The lease is trusted up to this reading of `clockOf`. */
  readonly validUntil: number;
  /** Counts its read-modify-writes under this lease. */
  readonly number: number;
  readonly seen: number;
  readonly value: number;
  /** With `expiry=clients`: the version of the record that it last read or wrote. */
  readonly watched: Watched | null;
}

type Next = Reaction<HolderContext>;

const rule = rulesOver(({ rules }: HolderContext) => rules, {
  now: ['time', 'the client’s clock'],
  askedAt: ['time', 'the client’s clock when it first sent this request'],
  ttl: ['time', 'the time to live'],
  drift: ['time', 'how much the client’s clock may lose during one lease, by the assumed drift'],
  margin: ['time', 'the safety margin', ({ options }) => options.margin],
  storeEnd: ['time', 'the end of the lease by the store’s time of day'],
  validUntil: ['time', 'the end of the lease, as the client has worked it out'],
});

function createHolder({ id, seed, processes, options, optionsByProcess = {}, rules }: LeaseInput): HolderContext {
  const stores = storesOf(processes);
  return {
    part: 'holder',
    id,
    seed,
    options,
    optionsByProcess,
    stores,
    resource: resourceOf(processes),
    rules,
    request: 0,
    waits: 0,
    store: present(stores[0], 'store'),
    asked: null,
    token: 0,
    heldSince: 0,
    validUntil: 0,
    number: 0,
    seen: 0,
    value: 0,
    watched: null,
  };
}

/** Local µs until it asks for the lease. */
function retryDelay({ seed, id, request, waits, options }: HolderContext): number {
  return drawWithin(seed, `${id}/retry/${request}.${waits}`, options.retry);
}

/** The same request goes out again while its answer could still be worth something; after that a new one. */
function ask(context: HolderContext, { reading }: WithReading): Next {
  const { asked, options } = context;
  const repeated = asked !== null && reading.monotonic - asked.at.monotonic < options.ttl / 2;
  const request = repeated ? asked.request : context.request + 1;
  const next = repeated ? nextStore(context) : { ...context, request, asked: { request, at: reading } };
  return [next, [send(next.store, clientsJudge(context) ? 'Lookup' : 'Acquire', { request })]];
}

function trySwap(context: HolderContext, event: Of<'Record'>): Next {
  const request = context.request + 1;
  const next = { ...noteVersion(context, event), request, asked: { request, at: event.reading } };
  return [next, [send(next.store, 'Acquire', { request, ...ifUnchanged(next) })]];
}

/** With several stores, whoever did not answer may be down, or may not be the one that grants. */
function nextStore(context: HolderContext): HolderContext {
  return { ...context, store: nextServer(context.stores, context.store) };
}

function isAnswer({ asked }: HolderContext, { payload }: Of<'Grant' | 'Renewed' | 'Deny' | 'Record'>): boolean {
  return asked !== null && asked.request === payload.request;
}

export const usesMonotonicClock = rule('monotonic-clock', {
  says: 'A client times the lease on its monotonic clock, not by the time of day.',
  source: 'Kleppmann, chapter 8, “Process pauses”',
  is: 'true',
});

function clockOf(context: HolderContext, { monotonic, wall }: ClockReading): number {
  return usesMonotonicClock(context) ? monotonic : wall;
}

export const leaseEnd = rule('valid-until', {
  says: 'It counts the lease from when it asked, and allows for drift.',
  source: 'After Gray and Cheriton 1989',
  facts: ['askedAt', 'now', 'ttl', 'drift', 'margin', 'storeEnd'],
  gives: 'time',
  is: 'askedAt + ttl - drift - margin',
});

function trustedUntil(context: HolderContext, { payload: { ttl, until }, reading }: Of<'Grant' | 'Renewed'>): number {
  return leaseEnd(context, {
    askedAt: clockOf(context, present(context.asked, 'request').at),
    now: clockOf(context, reading),
    ttl,
    drift: ttl - Math.floor((ttl * (1_000_000 - context.options.assumedDrift)) / 1_000_000),
    storeEnd: until,
  });
}

export function timeLeft(context: HolderContext, reading: ClockReading): number {
  return context.validUntil - clockOf(context, reading);
}

/** Local µs until it looks whether the lease is over. Under a changed rule it can hold one that has no time left. */
function validityDelay(context: HolderContext, { reading }: WithReading): number {
  const left = timeLeft(context, reading);
  return left > 0 ? left : context.options.ttl;
}

export const stillValid = rule('still-valid', {
  says: 'By its own clock, the lease is not over.',
  source: 'Kleppmann, chapter 8, “Process pauses”',
  facts: ['now', 'validUntil'],
  is: 'now < validUntil',
});

function isValid(context: HolderContext, { reading }: WithReading): boolean {
  return stillValid(context, { now: clockOf(context, reading), validUntil: context.validUntil });
}

function isUsable(context: HolderContext, event: Of<'Grant' | 'Renewed'>): boolean {
  if (!isAnswer(context, event)) return false;
  return stillValid(context, { now: clockOf(context, event.reading), validUntil: trustedUntil(context, event) });
}

function takeHold(context: HolderContext, event: Of<'Grant'>): Next {
  const { payload, reading, from } = event;
  const lease = { token: payload.token, validUntil: trustedUntil(context, event), heldSince: reading.monotonic };
  return [{ ...noteVersion(context, event), ...lease, store: from, asked: null, number: 0 }, []];
}

/** As holder: asks for more time; a repetition keeps its number, and the time it is counted from. */
function askForMore(context: HolderContext, { reading }: WithReading): Next {
  const { asked, token } = context;
  const request = asked?.request ?? context.request + 1;
  const next = asked === null ? { ...context, request, asked: { request, at: reading } } : nextStore(context);
  return [next, [send(next.store, 'Renew', { request, token, ...ifUnchanged(context) })]];
}

function extend(context: HolderContext, event: Of<'Renewed'>): Next {
  return [
    { ...noteVersion(context, event), validUntil: trustedUntil(context, event), store: event.from, asked: null },
    [],
  ];
}

function heldLongEnough({ heldSince, options }: HolderContext, { reading }: WithReading): boolean {
  return options.hold > 0 && reading.monotonic - heldSince >= options.hold;
}

/** A hint that leads on: another store than the one that was asked. */
function isHint({ asked, store, stores }: HolderContext, { payload }: Of<'Redirect'>): boolean {
  return asked?.request === payload.request && payload.store !== store && stores.includes(payload.store);
}

/** The same request, to the store that is said to lead. */
function turn(context: HolderContext, { payload }: Of<'Redirect'>): Next {
  const { request, store } = payload;
  const { token } = context;
  const repeated = token === 0 ? send(store, 'Acquire', { request }) : send(store, 'Renew', { request, token });
  return [{ ...context, store }, [repeated]];
}

function giveBack(context: HolderContext): Next {
  const [waiting] = lose(context);
  return [waiting, [send(context.store, 'Release', { token: context.token, ...ifUnchanged(context) })]];
}

/** It has no lease any more, or none that it trusts. */
function lose(context: HolderContext): Next {
  return [{ ...context, token: 0, asked: null, waits: context.waits + 1 }, []];
}

/** Somebody else has it: the next try comes later. Where another process grants the lease, that one is asked. */
function wait(context: HolderContext, { payload }: Of<'Deny'>): Next {
  const { store } = payload;
  return lose(store === null || !context.stores.includes(store) ? nextStore(context) : { ...context, store });
}

/** The lease was looked at and found valid: from here on the clock goes on and nobody looks. */
function begin(context: HolderContext): Next {
  const number = context.number + 1;
  const reads: Fetch = { token: context.token, number };
  return [{ ...context, number }, [looked(context, true), send(context.resource, 'Fetch', reads)]];
}

function isForThis({ token, number }: HolderContext, { payload }: Of<'Value' | 'Written'>): boolean {
  return payload.token === token && payload.number === number;
}

function take(context: HolderContext, { payload }: Of<'Value'>): Next {
  return [{ ...context, seen: payload.version, value: payload.value }, []];
}

function write(context: HolderContext, { reading }: WithReading): Next {
  const { token, number, seen, validUntil, resource, options } = context;
  const shown = shownToken(context, { now: clockOf(context, reading), validUntil });
  const payload: Write = { token: shown, number, seen, value: updatedValue(context) };
  const check = options.recheck ? [looked(context, true)] : [];
  const lie = shown === token ? [] : [step('forge', { token, forged: shown })];
  return [context, [...check, ...lie, send(resource, 'Write', payload)]];
}

function findItOver(context: HolderContext): Next {
  const [lost] = lose(context);
  return [lost, [looked(context, false)]];
}

function looked({ token }: HolderContext, valid: boolean) {
  return step('check', { token, valid });
}

/** While it holds the lease, it does three things at once. */
export const holderMachine = chart<HolderContext, HolderEvent>(createHolder)({
  id: 'holder',
  delays: {
    retry: retryDelay,
    requestTimeout: (state) => state.options.requestTimeout,
    validity: validityDelay,
    renewEvery: (state) => state.options.renewEvery,
    interval: (state) => state.options.interval,
    work: (state) => state.options.work,
  },
  guards: {
    isUsable,
    isAnswer,
    isHint,
    mayTakeOver: (state, event: Of<'Record'>) => isAnswer(state, event) && isAvailable(state, event),
    isForThis,
    isFenced: (state, event: Of<'Value' | 'Written'>) =>
      isForThis(state, event) && !event.payload.accepted && state.options.check === 'token',
    isValid,
    mayWrite: (state, event: WithReading) => !state.options.recheck || isValid(state, event),
    heldLongEnough,
  },
  actions: {
    ask,
    takeHold,
    wait,
    turn,
    extend,
    askForMore,
    lose,
    giveBack,
    findItOver,
    begin,
    take,
    write,
    trySwap,
    keepWatching: (state, event: Of<'Record'>) => lose(noteVersion(state, event)),
  },
  initial: 'waiting',
  states: {
    waiting: {
      after: { retry: { target: 'asking', actions: 'ask' } },
    },
    asking: {
      after: { requestTimeout: { target: 'asking', reenter: true, actions: 'ask' } },
      on: {
        Grant: { guard: 'isUsable', target: 'holding', actions: 'takeHold' },
        Deny: { guard: 'isAnswer', target: 'waiting', actions: 'wait' },
        Redirect: { guard: 'isHint', actions: 'turn' },
        Record: [
          { guard: 'mayTakeOver', target: 'asking', reenter: true, actions: 'trySwap' },
          { guard: 'isAnswer', target: 'waiting', actions: 'keepWatching' },
        ],
      },
    },
    holding: {
      type: 'parallel',
      states: {
        lease: {
          initial: 'valid',
          states: {
            valid: {
              after: {
                validity: [
                  // The timer cannot know that a time of day was set back meanwhile.
                  { guard: 'isValid', target: 'valid', reenter: true },
                  { target: '#holder.waiting', actions: 'lose' },
                ],
              },
              on: {
                Renewed: { guard: 'isUsable', target: 'valid', reenter: true, actions: 'extend' },
                Deny: { guard: 'isAnswer', target: '#holder.waiting', actions: 'wait' },
              },
            },
          },
        },
        renewal: {
          initial: 'resting',
          states: {
            resting: { after: { renewEvery: { target: 'asking', actions: 'askForMore' } } },
            asking: {
              after: { requestTimeout: { target: 'asking', reenter: true, actions: 'askForMore' } },
              on: {
                Renewed: { guard: 'isAnswer', target: 'resting' },
                Redirect: { guard: 'isHint', actions: 'turn' },
              },
            },
          },
        },
        work: {
          initial: 'resting',
          states: {
            resting: {
              after: {
                interval: [
                  { guard: 'heldLongEnough', target: '#holder.waiting', actions: 'giveBack' },
                  { guard: 'isValid', target: 'reading', actions: 'begin' },
                  { target: '#holder.waiting', actions: 'findItOver' },
                ],
              },
            },
            reading: {
              after: { requestTimeout: 'resting' },
              on: {
                Value: [
                  { guard: 'isFenced', target: '#holder.waiting', actions: 'lose' },
                  { guard: 'isForThis', target: 'working', actions: 'take' },
                ],
              },
            },
            working: {
              after: {
                work: [
                  { guard: 'mayWrite', target: 'writing', actions: 'write' },
                  { target: '#holder.waiting', actions: 'findItOver' },
                ],
              },
            },
            writing: {
              after: { requestTimeout: 'resting' },
              on: {
                Written: [
                  { guard: 'isFenced', target: '#holder.waiting', actions: 'lose' },
                  { guard: 'isForThis', target: 'resting' },
                ],
              },
            },
          },
        },
      },
    },
  },
});
