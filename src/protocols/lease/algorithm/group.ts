/**
 * The store as a Raft group (`raft/algorithm/embedded.ts`). The lease is a value that the group agrees on, changed by compare-and-swap
 * through the log; only the leader answers, and only it counts the time to live.
 */

import {
  decidedValue,
  isInCharge,
  type Member,
  type MemberStorage,
  propose,
  type RaftMessage,
  type RaftTimer,
  raftOf,
  react,
  startMember,
  storageOf,
} from '../../raft/algorithm/embedded.ts';
import type { Effect, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { storesOf } from './cast.ts';
import { type Grant, type Of, type StoreEvent, send, step } from './messages.ts';
import { type LeaseInput, type Terms, ttlOf } from './options.ts';
import { deny, expires, type Lease, mayGrant, mayRelease, mayRenew, tokenFor } from './store.ts';

const KEY = 'lease';

/** The lease as the log has it; `holder` null: free. */
export interface Held extends Lease {
  readonly renewals: number;
}

/** What the leader has proposed and waits to see applied. */
interface Proposed {
  readonly how: 'grant' | 'renew' | 'release' | 'expire';
  readonly to: ProcessId | null;
  readonly request: number;
}

export interface GroupContext extends Terms, Pick<LeaseInput, 'id' | 'rules'> {
  readonly part: 'group';
  readonly member: Member;
  /** What the start of the Raft inside has brought about, until `openGroup` hands it on. */
  readonly opening: readonly Effect[];
  readonly firstToken: number;
  readonly proposed: Proposed | null;
  /** As leader: reading of the own monotonic clock at which the lease ends. */
  readonly deadline: number;
}

export type GroupOutcome = Reaction<GroupContext>;

export function createGroup(input: LeaseInput<Partial<MemberStorage & { readonly token: number }>>): GroupContext {
  const { id, processes, options, optionsByProcess = {}, rules, stable, reading } = input;
  const [member, opening] = startMember(input, storesOf(processes), stable);
  return {
    part: 'group',
    id,
    options,
    optionsByProcess,
    member,
    opening,
    firstToken: stable?.token ?? 0,
    proposed: null,
    deadline: reading.monotonic + options.ttl,
    rules,
  };
}

export function stableGroup({ member }: GroupContext): MemberStorage {
  return storageOf(member);
}

export function openGroup(context: GroupContext): GroupOutcome {
  return [{ ...context, opening: [] }, context.opening];
}

export function passToRaft(context: GroupContext, event: RaftMessage | RaftTimer): GroupOutcome {
  return follow(context, react(context.member, event), event);
}

export function heldIn({ member, firstToken, rules }: GroupContext): Held {
  const [holder = '-', token, request, renewals] = (decidedValue(member, KEY) ?? '').split(' ');
  return {
    holder: holder === '-' || holder === '' ? null : holder,
    token: Number(token ?? firstToken),
    request: Number(request ?? 0),
    renewals: Number(renewals ?? 0),
    rules,
  };
}

/** A change of the lease that has been applied is told and answered by the leader; a new leader grants the time anew. */
function follow(before: GroupContext, [member, effects]: Reaction<Member>, { reading }: WithReading): GroupOutcome {
  const leads = isInCharge(member);
  const opened = leads && !isInCharge(before.member);
  const changed = decidedValue(member, KEY) !== decidedValue(before.member, KEY);
  const deadline =
    opened || changed ? reading.monotonic + ttlOf(before, heldIn({ ...before, member }).holder) : before.deadline;
  const context = { ...before, member, deadline };
  if (!leads) return [{ ...context, proposed: null }, effects];
  if (!changed) return [context, effects];
  const [was, is] = [heldIn(before), heldIn(context)];
  const { proposed } = context;
  // Without a proposal, a new leader tells what it has found in the log.
  const how = proposed?.how ?? (is.holder === null ? 'expire' : is.token > was.token ? 'grant' : 'renew');
  const client = is.holder ?? proposed?.to ?? was.holder;
  const ttl = ttlOf(context, client);
  const told = step(how, { client, token: is.token, ttl });
  const grant: Grant = { request: proposed?.request ?? 0, token: is.token, ttl, until: reading.wall + ttl };
  const answered =
    is.holder !== null && proposed?.to ? [send(proposed.to, how === 'grant' ? 'Grant' : 'Renewed', grant)] : [];
  return [{ ...context, proposed: null }, [...effects, told, ...answered]];
}

/** The change is proposed on condition that nothing has changed meanwhile. */
function change(before: GroupContext, next: Held, proposed: Proposed, told: WithReading): GroupOutcome {
  const context = { ...before, proposed };
  const value = `${next.holder ?? '-'} ${next.token} ${next.request} ${next.renewals}`;
  const expected = decidedValue(context.member, KEY);
  return follow(context, propose(context.member, { key: KEY, value, expected }, told), told);
}

/** Whoever asks while something is under way asks again; whoever asks the wrong process is told where to go. */
export function serve(context: GroupContext, event: StoreEvent): GroupOutcome {
  if (!isInCharge(context.member)) return [context, elsewhere(context, event)];
  if (context.proposed !== null) return [context, []];
  if (event.type === 'Acquire') return serveAcquire(context, event);
  return event.type === 'Renew' ? serveRenew(context, event) : serveRelease(context, event);
}

function elsewhere(context: GroupContext, event: StoreEvent): readonly Effect[] {
  const store = raftOf(context.member).leader;
  if (event.type === 'Release' || store === null || store === context.id) return [];
  return [send(event.from, 'Redirect', { request: event.payload.request, store })];
}

function serveAcquire(context: GroupContext, event: Of<'Acquire'>): GroupOutcome {
  const { from, payload, reading } = event;
  const { request } = payload;
  const held = heldIn(context);
  const ttl = ttlOf(context, from);
  if (mayGrant(held, { client: from, request })) {
    const next = { ...held, holder: from, token: tokenFor(held, event), request, renewals: 0 };
    return change(context, next, { how: 'grant', to: from, request }, event);
  }
  if (held.holder === from && request === held.request) {
    const until = reading.wall + context.deadline - reading.monotonic;
    return [context, [send(from, 'Grant', { request, token: held.token, ttl, until })]];
  }
  return [context, deny(context, from, request, held.token)];
}

function serveRenew(context: GroupContext, event: Of<'Renew'>): GroupOutcome {
  const { from, payload } = event;
  const held = heldIn(context);
  if (held.holder === null || !mayRenew(held, { client: from, token: payload.token }))
    return [context, deny(context, from, payload.request, payload.token)];
  const next = { ...held, renewals: held.renewals + 1 };
  return change(context, next, { how: 'renew', to: from, request: payload.request }, event);
}

function serveRelease(context: GroupContext, event: Of<'Release'>): GroupOutcome {
  const held = heldIn(context);
  if (held.holder === null || !mayRelease(held, { client: event.from, token: event.payload.token }))
    return [context, []];
  return change(context, { ...held, holder: null }, { how: 'release', to: event.from, request: 0 }, event);
}

/** As leader: a lease whose time is over by the own clock is taken back, through the log like everything else. */
export function look(context: GroupContext, told: WithReading): GroupOutcome {
  const held = heldIn(context);
  const over = held.holder !== null && told.reading.monotonic >= context.deadline;
  if (!over || !isInCharge(context.member) || context.proposed !== null || !expires(held)) return [context, []];
  return change(context, { ...held, holder: null }, { how: 'expire', to: null, request: 0 }, told);
}
