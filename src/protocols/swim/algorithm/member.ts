/** SWIM's failure detector (Das, Gupta, Motivala 2002): one probe in each period, first direct and then through helpers. */
import { cancelTimer, type ProcessId, reducer, startTimer } from '../../../core/sim/define.ts';
import { shuffled } from '../../common/shuffled.ts';
import { apply, entryOf, forEach, hasLeft, type Member, type Next, othersWith, piggyback } from './list.ts';
import { type Of, type SwimEvent, step, type Update } from './messages.ts';
import type { SwimInput } from './options.ts';

export const member = reducer<Member, SwimEvent | { readonly type: 'period' } | { readonly type: 'pingTimeout' }>({
  id: 'member',
  create: ({ id, seed, options, flaws, processes }: SwimInput) => ({
    id,
    seed,
    options,
    flaws,
    sequence: 0,
    probe: null,
    queue: [],
    list: processes.map((one) => ({ member: one, status: 'alive', incarnation: 0, sendsLeft: 0, periodsLeft: 0 })),
  }),
  start(state, { id, processes }) {
    // The nodes take turns, so that one probe can be followed at a time.
    const offset = Math.floor((state.options.period * (2 * processes.indexOf(id) + 1)) / (2 * processes.length));
    return [state, hasLeft(state) ? [] : [startTimer('period', offset)]];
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
  return forEach([state, []], [expireSuspicions, suspectSilent, beginProbe], (now, rule) => rule(now));
}

/** Reads the piggybacked updates first, so that a refutation leaves on the very next message. */
function receiving<Event extends SwimEvent>(handle: (state: Member, event: Event) => Next) {
  return (state: Member, event: Event): Next => {
    if (hasLeft(state)) return [state, []];
    // A removed node is answered, so that it hears of its removal. What it says about others no longer counts.
    const updates = entryOf(state, event.from).status === 'dead' ? [] : event.payload.updates;
    const [next, effects] = forEach([state, []], updates, (now, update) => apply(now, update, event.from));
    if (hasLeft(next))
      return [{ ...next, probe: null }, [...effects, cancelTimer('period'), cancelTimer('pingTimeout')]];
    return forEach([next, effects], [event], handle);
  };
}

function handleAck(state: Member, { from, payload }: Of<'Ack'>): Next {
  if (payload.prober !== state.id) return piggyback(state, payload.prober, 'Ack', payload);
  if (payload.sequence !== state.sequence || state.probe === null) return [state, []];
  const { target } = payload;
  const indirect = from === target ? [] : [step('indirect-ack', { member: target, helper: from })];
  return [{ ...state, probe: null }, [...indirect, cancelTimer('pingTimeout')]];
}

/** §3.1: the helpers avoid the path between prober and target, which may be the only thing that has failed. */
function askHelpers(state: Member): Next {
  const { id, seed, sequence, probe, options, flaws } = state;
  if (probe === null || probe.helpers !== null) return [state, []];
  const { target } = probe;
  const others = othersWith(state, 'alive', 'suspect').filter((other) => other !== target);
  const wanted = flaws.includes('no-indirect-ping') ? 0 : options.helpers;
  const helpers = shuffled(seed, `${id}/helpers/${sequence}`, others).slice(0, wanted);
  const asked: Next = [{ ...state, probe: { ...probe, helpers } }, [step('no-ack', { member: target, helpers })]];
  return forEach(asked, helpers, (now, helper) => piggyback(now, helper, 'PingReq', { prober: id, target, sequence }));
}

/** §4.2: each node times each suspicion itself, also one that it has only heard of. */
function expireSuspicions(state: Member): Next {
  const suspects = state.list.filter(({ status }) => status === 'suspect');
  if (suspects.length === 0) return [state, []];
  const list = state.list.map((one) => (suspects.includes(one) ? { ...one, periodsLeft: one.periodsLeft - 1 } : one));
  const expired = suspects.filter(({ periodsLeft }) => periodsLeft === 1);
  return forEach([{ ...state, list }, []], expired, (now, entry) => apply(now, { ...entry, status: 'dead' }, null));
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
 * back, and its count of periods, so that an old ack answers no new probe.
 */
export function memberStorage({ id, list, sequence }: Member): Partial<Member> {
  const forgotten = { status: 'alive', incarnation: 0, sendsLeft: 0, periodsLeft: 0 } as const;
  return { sequence, list: list.map((entry) => (entry.member === id ? entry : { ...entry, ...forgotten })) };
}
