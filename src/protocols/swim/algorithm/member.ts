/** SWIM's failure detector (Das, Gupta, Motivala 2002): one probe in each period, first direct and then through helpers. */

import { shuffled } from '../../common/shuffled.ts';
import { andThen, cancelTimer, type ProcessId, reducer, type Scenario, startTimer } from '../../toolkit.ts';
import {
  announce,
  apply,
  type Entry,
  entryOf,
  hasLeft,
  isShutOut,
  type Member,
  type Next,
  othersWith,
  piggyback,
  rule,
} from './list.ts';
import { type Of, type SwimEvent, step, type Update } from './messages.ts';
import { SOURCE, type SwimInput } from './options.ts';

const FRESH = { status: 'alive', incarnation: 0, sendsLeft: 0, periods: 0 } as const;

export const member = reducer<Member, SwimEvent | { readonly type: 'period' } | { readonly type: 'pingTimeout' }>({
  id: 'member',
  create: ({ id, seed, options, rules, processes }: SwimInput) => ({
    id,
    seed,
    options,
    rules,
    sequence: 0,
    probe: null,
    queue: [],
    list: processes.map((one) => ({ member: one, ...FRESH })),
  }),
  start(state, { id, processes, incarnation: earlierStarts }) {
    // The nodes take turns, so that one probe can be followed at a time.
    const offset = Math.floor((state.options.period * (2 * processes.indexOf(id) + 1)) / (2 * processes.length));
    const started: Next = [state, hasLeft(state) ? [] : [startTimer('period', offset)]];
    return state.options.rejoin && earlierStarts > 0 ? andThen(started, announce) : started;
  },
  on: {
    period: nextPeriod,
    pingTimeout: askHelpers,
    Ping: receiving((state, { from, payload }: Of<'Ping'>) => piggyback(state, from, 'Ack', payload)),
    PingReq: receiving((state, { payload }: Of<'PingReq'>) => piggyback(state, payload.target, 'Ping', payload)),
    Ack: receiving(handleAck),
  },
});

function nextPeriod(state: Member): Next {
  if (hasLeft(state)) return [state, []];
  return andThen(expireSuspicions(state), [suspectSilent, beginProbe]);
}

/** Reads the piggybacked updates first, so that a refutation leaves on the very next message. */
function receiving<Event extends SwimEvent>(handle: (state: Member, event: Event) => Next) {
  return (state: Member, event: Event): Next => {
    if (hasLeft(state)) return [state, []];
    // A removed node is answered, so that it hears of its removal. If that is final, its updates no longer count.
    const updates = isShutOut(state, event.from) ? [] : event.payload.updates;
    const [next, effects] = applyAll(state, updates, event.from);
    if (hasLeft(next))
      return [{ ...next, probe: null }, [...effects, cancelTimer('period'), cancelTimer('pingTimeout')]];
    return andThen([next, effects], (now) => handle(now, event));
  };
}

function applyAll(state: Member, updates: readonly Update[], from: ProcessId | null): Next {
  const changes = updates.map((update) => (now: Member) => apply(now, update, from));
  return andThen([state, []], changes);
}

function handleAck(state: Member, { from, payload }: Of<'Ack'>): Next {
  if (payload.prober !== state.id) return piggyback(state, payload.prober, 'Ack', payload);
  if (payload.sequence !== state.sequence || state.probe === null) return [state, []];
  const { target } = payload;
  const indirect = from === target ? [] : [step('indirect-ack', { member: target, helper: from })];
  return [{ ...state, probe: null }, [...indirect, cancelTimer('pingTimeout')]];
}

export const helperCount = rule('helpers', {
  says: 'The node asks k other members to ping the target.',
  source: `${SOURCE}, §3.1`,
  facts: ['k', 'others'],
  gives: 'number',
  is: 'min(k, others)',
});

/** §3.1: the helpers avoid the path between prober and target, which may be the only thing that has failed. */
function askHelpers(state: Member): Next {
  const { id, seed, sequence, probe } = state;
  if (probe === null || probe.helpers !== null) return [state, []];
  const { target } = probe;
  const others = othersWith(state, 'alive', 'suspect').filter((other) => other !== target);
  const wanted = Math.max(0, helperCount(state, { others: others.length }));
  const helpers = shuffled(seed, `${id}/helpers/${sequence}`, others).slice(0, wanted);
  const asked: Next = [{ ...state, probe: { ...probe, helpers } }, [step('no-ack', { member: target, helpers })]];
  const ask = (helper: ProcessId) => (now: Member) =>
    piggyback(now, helper, 'PingReq', { prober: id, target, sequence });
  return andThen(asked, helpers.map(ask));
}

export const suspicionExpires = rule('suspicion-expires', {
  says: 'The node removes a suspect whose time for a refutation is over.',
  source: `${SOURCE}, §4.2`,
  facts: ['periods', 'timeout'],
  is: 'periods >= timeout',
});

/** §4.2: each node times each suspicion itself, also one that it has only heard of. */
function expireSuspicions(state: Member): Next {
  const list = state.list.map((one) => (one.status === 'suspect' ? { ...one, periods: one.periods + 1 } : one));
  const removals = list
    .filter((entry) => entry.status === 'suspect' && suspicionExpires(state, entry))
    .map((entry): Update => ({ ...entry, status: 'dead' }));
  return applyAll({ ...state, list }, removals, null);
}

function suspectSilent(state: Member): Next {
  if (state.probe === null) return [state, []];
  const update: Update = { member: state.probe.target, status: 'suspect', incarnation: state.probe.incarnation };
  return apply({ ...state, probe: null }, update, null);
}

function beginProbe(before: Member): Next {
  const state = { ...before, sequence: before.sequence + 1 };
  const { id, sequence, options } = state;
  const [target, ...queue] = nextTargets(state);
  const period = startTimer('period', options.period);
  if (target === undefined) return [state, [period]];
  const probe = { target, incarnation: entryOf(state, target).incarnation, helpers: null };
  const [next, ping] = piggyback({ ...state, probe, queue }, target, 'Ping', { prober: id, target, sequence });
  return [next, [step('probe', { member: target }), ...ping, startTimer('pingTimeout', options.pingTimeout), period]];
}

/** §4.3: round-robin reaches each of m others within 2m − 1 periods. Random draws have no such bound. */
function nextTargets(state: Member): readonly ProcessId[] {
  const others = othersWith(state, 'alive', 'suspect');
  const left = state.options.targets === 'random' ? [] : state.queue.filter((id) => others.includes(id));
  return left.length > 0 ? left : shuffled(state.seed, `${state.id}/targets/${state.sequence}`, others);
}

/**
 * A restart forgets what the node knew of others. It keeps its own entry, so that its incarnation number never goes
 * back (unless `forgetIncarnation` is set), and its count of periods, so that an old ack answers no new probe.
 */
export function memberStorage({ id, list, sequence, options }: Member): Partial<Member> {
  const own = (entry: Entry) => (options.forgetIncarnation ? { ...entry, incarnation: 0, sendsLeft: 0 } : entry);
  return { sequence, list: list.map((entry) => (entry.member === id ? own(entry) : { ...entry, ...FRESH })) };
}

/** Every node knows the incarnation numbers of the `initial` lines from the start. */
export function impliedStorage(_: ProcessId, { processes, initial }: Scenario): Pick<Member, 'list'> {
  return {
    list: processes.map((one) => ({ member: one, ...FRESH, incarnation: Number(initial[one]?.incarnation ?? 0) })),
  };
}
