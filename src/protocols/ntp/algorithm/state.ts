/** What one process knows: a server its requests, a client the replies and how it corrects its clock. */
import type { ProcessId, ProcessInput, Reaction, WithReading } from '../../toolkit.ts';
import { cancelTimer, Queue, rulesOver, slewClock, startTimer, stepClock } from '../../toolkit.ts';
import { type Agreement, agreementOf } from './agreement.ts';
import { type Correction, type Exchange, type Of, ROUNDS_A_LIFE, send, step } from './messages.ts';
import type { NtpOptions } from './options.ts';

const MILLION = 1_000_000;

export interface NtpState extends Pick<NtpInput, 'id' | 'options' | 'rules'> {
  readonly servers: readonly ProcessId[];
  /** As server: requests that wait, with T2. */
  readonly queue: Queue<{ readonly from: ProcessId; readonly round: number; readonly t2: number }>;
  /** As client: the round under way, when it asked (T1), and what came back so far. */
  readonly round: number;
  readonly t1: number;
  readonly exchanges: readonly Exchange[];
  readonly last: Correction | undefined;
}

export type NtpInput = ProcessInput<NtpOptions>;
type Next = Reaction<NtpState>;

export function createState({ id, processes, options, rules, incarnation }: NtpInput): NtpState {
  return {
    id,
    // The first of the processes are servers; at least one is left to be a client.
    servers: processes.slice(0, Math.min(options.servers, processes.length - 1)),
    options,
    rules,
    queue: Queue.empty(),
    round: incarnation * ROUNDS_A_LIFE,
    t1: 0,
    exchanges: [],
    last: undefined,
  };
}

export function isServer({ servers, id }: Pick<NtpState, 'servers' | 'id'>): boolean {
  return servers.includes(id);
}

const rule = rulesOver(({ rules }: NtpState) => rules, {
  t1: ['time', 'the client’s clock when the request left'],
  t2: ['time', 'the server’s clock when the request arrived'],
  t3: ['time', 'the server’s clock when the reply left'],
  t4: ['time', 'the client’s clock when the reply arrived'],
  agreeing: ['number', 'the servers in the largest group that agrees'],
  replies: ['number', 'the servers that have replied', ({ exchanges }) => exchanges.length],
  servers: ['number', 'the servers that were asked', ({ servers }) => servers.length],
  offset: ['time', 'how far the servers are ahead'],
  threshold: ['time', 'the step threshold', ({ options }) => options.threshold],
});

/** T2 is taken as the request arrives, before it waits for its turn. */
export function enqueue(state: NtpState, { from, payload, reading }: Of<'Request'>): Next {
  return [{ ...state, queue: state.queue.push({ from, round: payload.round, t2: reading.wall }) }, []];
}

/** T3 is taken as the reply leaves. */
export function reply(state: NtpState, { reading }: WithReading): Next {
  const { first } = state.queue;
  if (first === undefined) return [state, []];
  const { from, round, t2 } = first;
  return [{ ...state, queue: state.queue.rest() }, [send(from, 'Reply', { round, t2, t3: reading.wall })]];
}

/** A new round: every server is asked at once, T1 is the same for all. */
export function poll(state: NtpState, { reading }: WithReading): Next {
  const round = state.round + 1;
  const requests = state.servers.map((server) => send(server, 'Request', { round }));
  return [{ ...state, round, t1: reading.wall, exchanges: [] }, [step('poll', { round }), ...requests]];
}

/** Late replies and second copies are not: the round is over, or the server has been heard. */
export function isAwaited({ round, exchanges, servers }: NtpState, { from, payload }: Of<'Reply'>): boolean {
  return payload.round === round && servers.includes(from) && exchanges.every(({ server }) => server !== from);
}

export function isLast(state: NtpState, event: Of<'Reply'>): boolean {
  return isAwaited(state, event) && state.exchanges.length + 1 === state.servers.length;
}

export const offsetOf = rule('offset', {
  says: 'The offset is the mean of both directions. It is exact if they take equally long.',
  source: 'RFC 5905 §8',
  facts: ['t1', 't2', 't3', 't4'],
  gives: 'time',
  is: '(t2 - t1 + (t3 - t4)) / 2',
});

export const delayOf = rule('delay', {
  says: 'The delay is the round trip without the time at the server.',
  source: 'RFC 5905 §8',
  facts: ['t1', 't2', 't3', 't4'],
  gives: 'time',
  is: 't4 - t1 - (t3 - t2)',
});

export function handleReply(state: NtpState, { from, payload, reading }: Of<'Reply'>): Next {
  const stamps = { t1: state.t1, t2: payload.t2, t3: payload.t3, t4: reading.wall };
  const exchange: Exchange = {
    server: from,
    ...stamps,
    offset: offsetOf(state, stamps),
    delay: delayOf(state, stamps),
  };
  return [{ ...state, exchanges: [...state.exchanges, exchange] }, [step('exchange', exchange)]];
}

export const comparesReplies = rule('compares-replies', {
  says: 'It compares all replies, instead of trusting the first.',
  source: 'Marzullo 1984; RFC 5905 §11.2.1',
  is: 'true',
});

export const isMajority = rule('majority', {
  says: 'More than half of the servers agree.',
  source: 'Marzullo 1984; RFC 5905 §11.2.1',
  facts: ['agreeing', 'replies', 'servers'],
  is: 'agreeing > servers / 2',
});

export function agreementIn(state: NtpState): Agreement | undefined {
  if (!comparesReplies(state)) return trustFirst(state.exchanges);
  const largest = agreementOf(state.exchanges);
  return isMajority(state, { agreeing: largest?.agreeing.length ?? 0 }) ? largest : undefined;
}

/** The round is over: the clock is corrected by what most servers agree on, or by nothing. */
export function decide(state: NtpState): Next {
  const { exchanges, servers } = state;
  const agreed = agreementIn(state);
  if (agreed !== undefined) return correct(state, agreed);
  return [state, [step('undecided', { answered: exchanges.length, of: servers.length })]];
}

function trustFirst([first]: readonly Exchange[]): Agreement | undefined {
  if (first === undefined) return undefined;
  return { by: first.offset, half: Math.ceil(Math.abs(first.delay) / 2), agreeing: [first.server], left: [] };
}

export const isSlewed = rule('slews', {
  says: 'The error is small enough to slew.',
  source: 'RFC 5905 §11.3',
  facts: ['offset', 'threshold'],
  is: 'abs(offset) < threshold',
});

/** A small error is slewed, a large one stepped (ntpd: from 128 ms): slewing it would take hours at 500 ppm. */
function correct(state: NtpState, { by, half, agreeing, left }: Agreement): Next {
  const { mode: preferred, slewRate } = state.options;
  const steps = preferred === 'step' || !isSlewed(state, { offset: by });
  const last: Correction = { by, mode: steps ? 'step' : 'slew', half, agreeing, left };
  const endSlew = [cancelTimer('slewEnd'), slewClock(0)];
  const change =
    by === 0
      ? endSlew
      : steps
        ? [...endSlew, stepClock(by)]
        : [slewClock(by > 0 ? slewRate : -slewRate), startTimer('slewEnd', slewTime(by, slewRate))];
  return [{ ...state, last }, [step('adjust', last), ...change]];
}

/** Local µs in which a clock that gains (or loses) `rate` ppm has gained `by`: its timers run at the changed rate too. */
export function slewTime(by: number, rate: number): number {
  const ppm = by > 0 ? rate : -rate;
  return Math.floor((Math.abs(by) * (MILLION + ppm)) / rate);
}
