/**
 * A sender: new requests at its own pace, whether or not the old ones are answered, and a retry for each that is not
 * answered in time. Without back-off the retries come just when they do most harm; with it they make room.
 */

import type { ClockReading, Effect, Micros, ProcessId, Reaction, World } from '../../toolkit.ts';
import { cancelTimer, drawWithin, reducer, rulesOver, startTimer, statesIn } from '../../toolkit.ts';
import { type Of, send, step } from './messages.ts';
import { isPort, type StormInput } from './options.ts';

interface Open {
  readonly request: number;
  readonly attempt: number;
  /** Between two tries: no reply is waited for, and none would be read. */
  readonly resting: boolean;
  /** Its last back-off before jitter; 0 before the first. */
  readonly backOff: Micros;
}

export interface Sender extends Pick<StormInput, 'id' | 'seed' | 'options' | 'rules'> {
  /** undefined: this run has no port. */
  readonly port: ProcessId | undefined;
  readonly life: number;
  /** Requests that came to this sender: part of addresses of chance. */
  readonly arrivals: number;
  /** Of these, those that wait here until fewer are open. */
  readonly held: number;
  /** Number of the last request begun. */
  readonly request: number;
  readonly open: readonly Open[];
  readonly answered: number;
  readonly givenUp: number;
  readonly retries: number;
}

type Next = Reaction<Sender>;
type Timeout = { readonly type: 'requestTimeout'; readonly request: number; readonly attempt: number };
type BackOff = { readonly type: 'backOff'; readonly request: number };
type Interval = { readonly type: 'interval'; readonly reading: ClockReading };

function create({ id, processes, seed, options, rules, incarnation }: StormInput): Sender {
  return {
    id,
    port: processes.find(isPort),
    seed,
    life: incarnation,
    options,
    rules,
    arrivals: 0,
    held: 0,
    // Requests of different lives are different requests.
    request: incarnation * 1_000_000,
    open: [],
    answered: 0,
    givenUp: 0,
    retries: 0,
  };
}

/** To the next new request: about an interval, a shorter one during the surge. */
function startInterval({ id, seed, life, arrivals, options }: Sender, { monotonic }: ClockReading): Effect {
  const { interval, surgeInterval, surge } = options;
  const mean = monotonic >= surge[0] && monotonic < surge[1] ? surgeInterval : interval;
  const range = [Math.ceil(mean / 2), mean + Math.floor(mean / 2)] as const;
  return startTimer('interval', drawWithin(seed, `${id}/interval/${life}/${arrivals}`, range));
}

/** A new request comes to this sender, which begins it or keeps it back. */
function arrive(state: Sender, { reading }: Interval): Next {
  const counted = { ...state, arrivals: state.arrivals + 1, held: state.held + 1 };
  const [next, effects] = beginHeld(counted);
  return [next, [step('arrive', { held: next.held }), ...effects, startInterval(counted, reading)]];
}

/** Begins a request that waits, where one may be open still. */
function beginHeld(state: Sender): Next {
  if (state.held === 0 || state.open.length >= state.options.limit) return [state, []];
  const request = state.request + 1;
  const open = state.open.concat({ request, attempt: 1, resting: false, backOff: 0 });
  const next = { ...state, held: state.held - 1, request, open };
  return [next, [step('begin', { request }), ...sendTry(next, request, 1)]];
}

function sendTry({ port, options }: Sender, request: number, attempt: number): readonly Effect[] {
  if (port === undefined) return [];
  return [
    send(port, 'Request', { request, attempt }),
    startTimer('requestTimeout', options.timeout, { request, attempt }, String(request)),
  ];
}

function openOf({ open }: Sender, request: number): Open | undefined {
  return open.find((one) => one.request === request);
}

function without({ open }: Sender, one: Open): readonly Open[] {
  return open.toSpliced(open.indexOf(one), 1);
}

function changed({ open }: Sender, one: Open, change: Partial<Open>): readonly Open[] {
  return open.with(open.indexOf(one), { ...one, ...change });
}

const rule = rulesOver(({ rules }: Sender) => rules, {
  tries: ['number', 'the tries of this request so far'],
  maxTries: ['number', 'the most tries allowed', ({ options }) => options.maxTries],
  last: ['time', 'the last back-off; 0 if none'],
  first: ['time', 'the first back-off', ({ options }) => options.backOff[0]],
  cap: ['time', 'the longest back-off', ({ options }) => options.backOff[1]],
});

export const givesUp = rule('gives-up', {
  says: 'After its last try, the sender gives the request up.',
  source: 'Lightcone',
  facts: ['tries', 'maxTries'],
  is: 'tries >= maxTries',
});

export const backsOff = rule('backs-off', { says: 'The sender waits first.', source: 'Brooker 2015', is: 'true' });

export const nextBackOff = rule('back-off', {
  says: 'The wait doubles with each retry, up to a cap.',
  source: 'Jacobson 1988; Brooker 2015',
  facts: ['last', 'first', 'cap'],
  gives: 'time',
  is: 'min(max(2 * last, first), cap)',
});

/** Longer than any run, µs. */
const MAX_BACK_OFF = 1e12;

/** No answer in time: this try is given up, and what the port still does for it is done for nothing. */
function handleTimeout(state: Sender, { request, attempt }: Timeout): Next {
  const open = openOf(state, request);
  if (open === undefined || open.attempt !== attempt) return [state, []];
  if (givesUp(state, { tries: attempt })) {
    const [next, effects] = beginHeld({ ...state, open: without(state, open), givenUp: state.givenUp + 1 });
    return [next, [step('give-up', { request }), ...effects]];
  }
  const { id, seed, options } = state;
  if (options.retry === 'at-once' || !backsOff(state)) return retry(state, { type: 'backOff', request });
  const backOff = Math.min(Math.max(nextBackOff(state, { last: open.backOff }), 0), MAX_BACK_OFF);
  // With jitter, senders that failed at one moment come back at many.
  const wait = options.jitter ? drawWithin(seed, `${id}/back-off/${request}/${attempt}`, [0, backOff]) : backOff;
  const waiting = { ...state, open: changed(state, open, { resting: true, backOff }) };
  return [waiting, [step('wait', { request, wait }), startTimer('backOff', wait, { request }, String(request))]];
}

function retry(state: Sender, { request }: BackOff): Next {
  const open = openOf(state, request);
  if (open === undefined) return [state, []];
  const attempt = open.attempt + 1;
  const next = { ...state, retries: state.retries + 1, open: changed(state, open, { attempt, resting: false }) };
  return [next, [step('retry', { request, attempt }), ...sendTry(next, request, attempt)]];
}

/** Only the answer to the try that is waited for counts. */
function handleReply(state: Sender, { payload: { request, attempt } }: Of<'Reply'>): Next {
  const open = openOf(state, request);
  if (open === undefined || open.resting || open.attempt !== attempt)
    return [state, [step('late', { request, attempt })]];
  const [next, effects] = beginHeld({ ...state, open: without(state, open), answered: state.answered + 1 });
  return [next, [cancelTimer('requestTimeout', String(request)), step('done', { request, attempt }), ...effects]];
}

export function isRetrying({ open }: Sender): boolean {
  return open.some(({ attempt }) => attempt > 1);
}

export const sender = reducer<Sender, Of<'Reply'> | Interval | Timeout | BackOff>({
  id: 'sender',
  create,
  start: (state, { reading }) => [state, [startInterval(state, reading)]],
  on: { interval: arrive, requestTimeout: handleTimeout, backOff: retry, Reply: handleReply },
});

/** When new requests come faster than usual. */
export function surgeOf(world: World): readonly [from: number, to: number] {
  return (
    statesIn(sender, world).find(({ options }) => options.surgeInterval < options.interval)?.options.surge ?? [0, 0]
  );
}
