/** The store that grants the lease, the clients and what they believe, and the resource that they write to. */

import type {
  Card,
  Cell,
  EventId,
  ProcessId,
  ProcessState,
  Row,
  RunSoFar,
  Scene,
  Trace,
  World,
} from '../../toolkit.ts';
import { cardsOf, faultsOnSend, isInForce, stateOf } from '../../toolkit.ts';
import { playing } from '../algorithm/cast.ts';
import { type HolderContext, holderMachine, timeLeft } from '../algorithm/holder.ts';
import { lastStep, losesUpdate, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { clientsJudge, ttlOf } from '../algorithm/options.ts';
import { isCurrentToken, isCurrentVersion, type ResourceContext, resourceMachine } from '../algorithm/resource.ts';
import { leaseIn, storeMachine } from '../algorithm/store-machine.ts';
import { currentGrant, forgottenBy, isForged, leasesExpire, writeUnderWay } from '../story/owner.ts';

/** Steps that are searched for a client's last grant and denial. */
const LOOKED_AT = 20;

export function scene(world: World, run: RunSoFar): Scene {
  const { scenario, trace } = run;
  const parts = ['store', 'holder', 'resource'] as const;
  return {
    layout: { columns: parts.map((part) => playing(part, scenario.processes)) },
    cards: cardsOf(world, (process) => {
      const [holder, resource] = [stateOf(holderMachine, process.snapshot), stateOf(resourceMachine, process.snapshot)];
      // After the opening, the resource and the clients without a lease recede unless the moment involves them.
      const idle = world.at > 0 && !holder?.token;
      if (holder !== undefined) return { ...holderCard(holder, process, world, run), idle };
      return resource === undefined ? storeCard(process, world, run) : { ...resourceCard(resource, trace), idle };
    }),
  };
}

/** A write says what the resource checks, and whether a fault delays it. */
export function sceneCaption(send: EventId, { scenario, trace }: RunSoFar): string | undefined {
  const write = payloadAt('Write', trace, send);
  if (write === undefined) return undefined;
  if (scenario.options.check === 'version') return `write if version ${write.seen}`;
  const client = trace.lanes[trace.lane(send)] ?? '';
  if (isForged({ client, token: write.token }, trace)) return `write, forged token ${write.token}`;
  if (scenario.options.update === 'idempotent') return `set to ${write.value}, token ${write.token}`;
  const isDelayed = faultsOnSend(trace, scenario, send).some(({ kind }) => kind === 'delay');
  return isDelayed ? `slow write, token ${write.token}` : undefined;
}

function storeCard({ id, snapshot, clock, status }: ProcessState, world: World, run: RunSoFar): Card {
  const state = stateOf(storeMachine, snapshot);
  if (state === undefined) return {};
  const { holder, token } = leaseIn(state);
  const granted: Row = { label: 'lease', cells: holder === null ? ['free'] : [{ text: holder, color: 'leading' }] };
  // In a group only the leader counts the time.
  const isCounting =
    holder !== null && status !== 'crashed' && (state.part === 'store' || state.member.raft.value === 'leader');
  const rest = isCounting ? Math.max(0, state.deadline - clock.monotonic) : 0;
  const left: Row = !leasesExpire(world)
    ? { label: 'expires', value: 'never' }
    : { label: isCounting ? `${(rest / 1e6).toFixed(1)} s left` : 'time left', level: rest, of: ttlOf(state, holder) };
  if (state.part === 'group') {
    const newest = lastStep('role', run.trace, ({ detail }) => detail.role === 'leader');
    const isDeposed = state.member.raft.value === 'leader' && (newest?.process ?? id) !== id;
    return {
      rows: isCounting ? [granted, left] : [granted],
      ...(isDeposed && { role: 'old leader', tone: 'fault', note: 'was replaced' }),
    };
  }
  const rows = [
    granted,
    { label: 'last token', value: token || null },
    clientsJudge(state) ? { label: 'version', value: state.version } : left,
  ];
  const forgotten = forgottenBy(id, 0, world, run);
  if (forgotten) return { role: '', tone: 'fault', rows, note: `forgot ${forgotten} in a crash` };
  return { role: '', tone: 'following', rows };
}

function holderCard(state: HolderContext, { id, clock, status }: ProcessState, world: World, run: RunSoFar): Card {
  const { trace } = run;
  const token = status === 'crashed' ? 0 : state.token;
  const left = token === 0 ? 0 : timeLeft(state, { wall: clock.reading, monotonic: clock.monotonic });
  const grants = stepsIn('grant', trace, { latest: LOOKED_AT });
  const former = grants.findLast(({ detail }) => detail.client === id && detail.token !== grants.at(-1)?.detail.token);
  const given: readonly Cell[] = former === undefined ? [] : [{ text: former.detail.token, style: 'struck' }];
  const grant = grants.at(-1);
  const owner = currentGrant(trace)?.detail;
  const isOwner = owner?.client === id && owner.token === token;
  const { ttl } = state.options;
  const all: readonly Row[] = [
    {
      label: 'token',
      cells: token === 0 ? given : [{ text: token, color: isOwner ? 'leading' : 'fault', style: 'solid' }],
    },
    token === 0 && status !== 'crashed' && state.watched !== null
      ? {
          label: `version ${state.watched.version}`,
          level: Math.min(ttl, clock.monotonic - state.watched.since),
          of: ttl,
        }
      : { label: 'time left', level: Math.max(0, left), of: ttl },
  ];
  const rows = leasesExpire(world) ? all : all.slice(0, 1);
  if (token > 0)
    return isOwner
      ? { role: 'holder', tone: 'leading', rows }
      : { role: 'holder?', tone: 'fault', rows, note: 'has lost the lease, and does not know' };
  const expiry = lastStep('expire', trace);
  const expired = expiry?.detail.client === id && owner?.client !== id ? 'its lease has expired' : undefined;
  if (status === 'crashed')
    return { rows, tone: 'fault', note: owner?.client === id ? 'still has the lease' : expired };
  const forgery = lastStep('forge', trace, ({ process }) => process === id);
  if (forgery) return { tone: 'fault', rows, note: `forged token ${forgery.detail.forged}` };
  if (writeUnderWay(world, id) !== undefined) return { tone: 'fault', rows, note: 'too late: its write is under way' };
  if (hasExpiredInPause(id, run))
    return { rows, role: '', tone: 'fault', note: 'was paused until its lease had expired' };
  const underWay = world.flights.filter(({ to, type }) => to === id && type === 'Deny').length;
  const denial = stepsIn('deny', trace, { latest: LOOKED_AT })
    .filter(({ detail }) => detail.client === id)
    .at(-1 - underWay);
  const isDenied = owner !== undefined && owner.client !== id && (denial?.id ?? -1) > (grant?.id ?? 0);
  return {
    rows,
    role: isDenied ? 'waits' : undefined,
    tone: 'following',
    note: isDenied ? 'denied: may not write' : expired,
  };
}

/** Of the last lease that expired. */
function hasExpiredInPause(id: ProcessId, { scenario, trace }: RunSoFar): boolean {
  const expiry = lastStep('expire', trace);
  if (expiry?.detail.client !== id) return false;
  return scenario.faults.some((fault) => fault.kind === 'pause' && fault.process === id && isInForce(fault, expiry.at));
}

/** The text that replaces the resource's check, if any does. */
function changedCheck({ check, rules }: ResourceContext): string | undefined {
  return rules[(check === 'token' ? isCurrentToken : isCurrentVersion).definition.id];
}

function checkRow(state: ResourceContext): Row {
  const { version, token, check } = state;
  if (changedCheck(state) === 'true') return { label: 'checks', value: 'nothing' };
  if (check === 'version') return { label: 'version', value: version };
  if (changedCheck(state) !== undefined) return { label: 'highest token', value: token || null };
  return {
    label: 'accepts',
    cells: token === 0 ? ['any token'] : [{ text: `token ≥ ${token}`, color: 'leading', style: 'solid' }],
  };
}

function resourceCard(state: ResourceContext, trace: Trace): Card {
  const note = noteOf(state, trace);
  const write = lastStep('write', trace, ({ detail }) => detail.accepted)?.detail;
  const held = { label: 'value', value: state.value };
  // A refusal is the resource doing its job.
  const isDamaged = write !== undefined && losesUpdate(write);
  return { role: '', tone: note !== undefined && isDamaged ? 'fault' : 'neutral', rows: [held, checkRow(state)], note };
}

/** Of the last write, or of a read that was refused since. */
function noteOf(state: ResourceContext, trace: Trace): string | undefined {
  const { token: highest, check } = state;
  const which = changedCheck(state) === undefined ? 'an old' : 'the';
  const read = lastStep('read', trace);
  const write = lastStep('write', trace);
  if (read?.detail.accepted === false && read.id > (write?.id ?? -1))
    return read.detail.token < highest
      ? `refuses the read: token ${read.detail.token} < ${highest}`
      : `refuses ${which} read`;
  if (write === undefined) return undefined;
  const { accepted, token, seen, version } = write.detail;
  if (accepted && isForged(write.detail, trace)) return 'accepts a forged token';
  if (accepted && seen >= version) return undefined;
  if (accepted && write.detail.unchanged) return 'the same value again';
  if (accepted) return token < highest ? 'a late write overwrites newer ones' : 'an update is overwritten';
  if (check === 'version') return `refuses the write: it read version ${seen}`;
  return token < highest ? `${token} < ${highest}: refused` : `refuses ${which} write`;
}
