/** What NTP promises, and on what conditions. */
import type { Claim, EventId, LiveWorld, ProcessId, TraceEvent, TrueTime } from '../../toolkit.ts';
import { broken, inMs, present, situationAt } from '../../toolkit.ts';
import { detailOf, type Exchange, steps } from '../algorithm/messages.ts';

/** Clocks are cut off to whole µs wherever their rate changes or they are read: some of that adds up. */
const ROUNDING = 4;

interface Tracked {
  /** ppm now. */
  readonly rate: number;
  /** When its clock was last touched by anything; −1: never. */
  readonly touchedAt: TrueTime;
  /** When it last asked. */
  readonly askedAt: TrueTime;
  /** As client: delays of the round under way, by server. */
  readonly delays: Readonly<Record<ProcessId, number>>;
}
type Tracking = Readonly<Record<ProcessId, Tracked>>;

const UNTOUCHED: Tracked = { rate: 0, touchedAt: -1, askedAt: -1, delays: {} };

/** What is remembered of every clock and every round. */
function track(tracking: Tracking, event: TraceEvent): Tracking {
  const { process, at } = event;
  if (process === undefined) return tracking;
  const before = tracking[process] ?? UNTOUCHED;
  const after = tracked(before, event, at);
  return after === before ? tracking : { ...tracking, [process]: after };
}

function tracked(before: Tracked, event: TraceEvent, at: TrueTime): Tracked {
  if (event.kind === 'clock') return { ...before, rate: event.drift, touchedAt: at };
  if (detailOf('poll', event) !== undefined) return { ...before, askedAt: at, delays: {} };
  const exchange = detailOf('exchange', event);
  if (exchange === undefined) return before;
  return { ...before, delays: { ...before.delays, [exchange.server]: delayIn(exchange) } };
}

/** From the timestamps, so that a client cannot excuse its error by computing too long a delay. */
function delayIn({ t1, t2, t3, t4 }: Exchange): number {
  return t4 - t1 - (t3 - t2);
}

export const errorBound: Claim<Tracking> = {
  id: 'error-bound',
  claim:
    'The error of a computed offset is at most half the delay (plus drift), if neither clock is set during the exchange.',
  source: 'RFC 5905 §8; Mills 1991',
  on: ['clock', 'poll', 'exchange'],
  start: {},
  observe(tracking, world, event) {
    const next = track(tracking, event);
    const exchange = detailOf('exchange', event);
    if (exchange === undefined) return [next, undefined];
    const { server, offset } = exchange;
    // A client that computes a shorter delay promises a smaller error.
    const delay = Math.min(exchange.delay, delayIn(exchange));
    const [client, source] = [
      tracking[present(event.process, 'process of the event')] ?? UNTOUCHED,
      tracking[server] ?? UNTOUCHED,
    ];
    if (Math.max(client.touchedAt, source.touchedAt) >= client.askedAt) return [next, undefined];
    const error = offset - (world.clockOf(server) - Number(event.clock));
    const apart = Math.ceil((Math.abs(client.rate - source.rate) * (event.at - client.askedAt)) / 1_000_000);
    if (Math.abs(error) <= delay / 2 + apart + ROUNDING) return [next, undefined];
    const message = `${event.process} takes ${server} to be ${inMs(offset, 3)} ahead; that is wrong by ${inMs(Math.abs(error), 3)}, more than half the delay of ${inMs(delay, 3)}.`;
    return [next, broken([event.id], message)];
  },
};

/** The last reading of a process's clock, and whether a step was allowed to follow. */
type Readings = Readonly<
  Record<ProcessId, { readonly reading: number; readonly event: EventId; readonly mayStep: boolean }>
>;

export const neverBack: Claim<Readings> = {
  id: 'never-back',
  claim: 'In slew mode, no correction below the step threshold sets a clock back.',
  source: 'RFC 5905 §11.3; Kleppmann, chapter 8, Monotonic versus time-of-day clocks',
  on: ['clock', 'poll', 'adjust'],
  start: {},
  observe(readings, world, event) {
    const { process } = event;
    if (process === undefined || event.clock === undefined) return [readings, undefined];
    const last = readings[process];
    // A large correction ends a slew first and steps then: two changes of the clock.
    const by = detailOf('adjust', event)?.by;
    const mayStep = event.kind === 'clock' ? last?.mayStep === true : by !== undefined && isLargeFor(world, by);
    const next = { ...readings, [process]: { reading: event.clock, event: event.id, mayStep } };
    if (event.kind !== 'clock' || event.reason !== 'ntp' || last === undefined || last.mayStep)
      return [next, undefined];
    if (event.clock >= last.reading) return [next, undefined];
    const message = `${process} sets its clock back by ${inMs(last.reading - event.clock, 3)}.`;
    return [next, broken([last.event, event.id], message)];
  },
  inapplicable: (_, { option, hasSeen }) => {
    if (option('mode') === 'step') return 'the clocks are stepped, not slewed.';
    return hasSeen('steps-back') ? 'the correction was above the step threshold.' : undefined;
  },
};

function isLargeFor(world: LiveWorld, by: number): boolean {
  return world.option('mode') === 'step' || Math.abs(by) >= Number(world.option('threshold'));
}

/**
 * The interval that is agreed on lies in that of more than half of the servers, so in that of one that is right: its
 * middle is no farther from the truth than that interval is wide.
 */
export const majorityRight: Claim<Tracking> = {
  id: 'majority-right',
  claim:
    'If most servers have the right time, a corrected clock is wrong by at most the longest delay to a right server, until somebody sets it.',
  source: 'Marzullo 1984; RFC 5905 §11.2.1',
  on: ['clock', 'poll', 'exchange', 'adjust'],
  start: {},
  observe(tracking, world, event) {
    const next = track(tracking, event);
    const by = detailOf('adjust', event)?.by;
    if (by === undefined) return [next, undefined];
    const client = tracking[present(event.process, 'process of the event')] ?? UNTOUCHED;
    const servers = world.processes.slice(0, Math.min(Number(world.option('servers')), world.processes.length - 1));
    // Once touched, a server counts as wrong for good: it may have been wrong when it was asked.
    const right = servers.filter((server) => tracking[server] === undefined);
    if (right.length * 2 <= servers.length || client.touchedAt >= client.askedAt) return [next, undefined];
    const error = Math.abs(Number(event.clock) + by - event.at);
    const longest = Math.max(0, ...right.map((server) => client.delays[server] ?? 0));
    const drifted = Math.ceil((2 * Math.abs(client.rate) * (event.at - client.askedAt)) / 1_000_000);
    if (error <= longest + drifted + ROUNDING) return [next, undefined];
    const message = `${event.process} corrects its clock to ${inMs(error, 3)} off true time, although ${right.join(' and ')} tell the right time.`;
    return [next, broken([event.id], message)];
  },
  inapplicable: (tracking, { scenario: { processes }, option }) => {
    const servers = processes.slice(0, Math.min(Number(option('servers')), processes.length - 1));
    const right = servers.filter((server) => tracking[server] === undefined);
    return right.length * 2 <= servers.length ? 'half of the servers or more have the wrong time.' : undefined;
  },
};

export const situations = [
  situationAt(steps, 'adjust', {
    id: 'steps-back',
    title: 'A clock steps back',
    when: ({ by, mode }) => mode === 'step' && by < 0,
  }),
  situationAt(steps, 'adjust', { id: 'out-voted', title: 'A server is outvoted', when: ({ left }) => left.length > 0 }),
  situationAt(steps, 'undecided', { id: 'undecided', title: 'No majority of servers agrees on the time' }),
];
