/** What `lease` and `fencing` have in common: the same processes, watched for different claims. */

import { peerRoles, raftOf } from '../raft/algorithm/embedded.ts';
import type { Json, ProtocolDefinition, ProtocolSpec } from '../toolkit.ts';
import { defineProtocol, kind, readFields, timeText, wholeNumber } from '../toolkit.ts';
import { checkCast, namedCast, partOf } from './algorithm/cast.ts';
import { stableGroup } from './algorithm/group.ts';
import { holderMachine } from './algorithm/holder.ts';
import { messages, steps } from './algorithm/messages.ts';
import { checkExpiry, clientsJudge, options } from './algorithm/options.ts';
import { keepsHighestToken, resourceMachine, stableResource } from './algorithm/resource.ts';
import { keepsHolder, keepsToken, stableStore } from './algorithm/store.ts';
import { leaseIn, storeMachine } from './algorithm/store-machine.ts';
import { leaseSituations } from './claims/claims.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import { periods, stepLabels } from './figures/timeline.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

/** The timers that the page and `explore` let run out early. The end of a lease is none of them. */
const TIMERS = ['retry', 'renewEvery', 'interval', 'work', 'requestTimeout'];

const INITIAL = { token: wholeNumber(), value: wholeNumber() };

/** Older links give both fields to any process. A process ignores those that it does not store. */
function initialWith(...stored: readonly string[]) {
  return (values: Readonly<Record<string, Json>>) => {
    const all = readFields(INITIAL, values);
    const own = Object.entries(values).filter(([name]) => stored.includes(name));
    return all.ok ? readFields(INITIAL, Object.fromEntries(own)) : all;
  };
}

const shared = {
  processes: { usual: 4, min: 3 },
  cast: { kindOf: partOf, named: namedCast, check: checkCast },
  checkScenario: checkExpiry,
  kinds: {
    holder: kind({
      machine: holderMachine,
      durable: ['request'],
      initial: initialWith(),
      initialHelp: {},
      role: (_, state) => (state === 'holding' ? 'holder' : state),
      roles: ['waiting', 'asking', 'holder'],
      epoch: { name: 'token', of: ({ token }) => token || null },
      badge: ({ token }) => (token > 0 ? `token ${token}` : undefined),
      facts: [
        { field: 'requests', label: 'requests', of: 'request' },
        { label: 'token', of: ({ token }) => (token > 0 ? token : null) },
        { label: 'lease valid until', of: ({ token, validUntil }) => (token > 0 ? timeText(validUntil) : null) },
        { field: 'updates', label: 'updates', of: 'number' },
        { field: 'versionRead', label: 'version read', of: 'seen' },
      ],
    }),
    store: kind({
      machine: storeMachine,
      // Those of the Raft inside, where the store is a group.
      extensionTimers: ['electionTimeout', 'heartbeat'],
      durable: (state) => (state.part === 'group' ? stableGroup(state) : stableStore(state)),
      initial: initialWith('token'),
      initialHelp: { token: 'a whole number from 0 to 1000000' },
      initialOf: (state) => (state.part === 'group' ? {} : { token: state.token }),
      // Where the store is a group, its roles are those of the Raft inside.
      role: (state, value) => {
        if (state.part === 'group') return String(state.member.raft.value);
        if (value !== 'record') return value;
        return state.holder === null ? 'free' : 'held';
      },
      epoch: {
        name: ({ part }) => (part === 'group' ? 'term' : 'token'),
        of: (state) => (state.part === 'group' ? raftOf(state.member).term : state.token || null),
      },
      badge: (state) => {
        const { holder, token } = leaseIn(state);
        return holder === null ? 'free' : `${holder} · ${token}`;
      },
      facts: [
        {
          field: 'holder',
          label: 'holder',
          of: (state) => leaseIn(state).holder,
          none: 'nobody',
          stable: (state) => state.part === 'group' || keepsHolder(state),
        },
        {
          label: 'last token',
          of: (one) => leaseIn(one).token,
          stable: (one) => one.part === 'group' || keepsToken(one),
        },
        {
          field: 'version',
          label: 'version',
          of: (state) => (state.part === 'store' && clientsJudge(state) ? state.version : null),
          none: null,
          stable: true,
        },
        {
          label: 'lease ends at',
          of: (state) => leaseIn(state).holder && timeText(state.deadline),
          when: (state) => state.part === 'group' || !clientsJudge(state),
        },
      ],
    }),
    resource: kind({
      machine: resourceMachine,
      durable: stableResource,
      initial: INITIAL,
      role: () => 'resource',
      roles: ['resource'],
      badge: ({ version, token }) => `v${version} · ${token}`,
      facts: [
        { label: 'value', of: ({ value }) => String(value), stable: true },
        { field: 'version', label: 'version', stable: true },
        { label: 'highest token', of: 'token', stable: keepsHighestToken },
      ],
    }),
  },
  messages,
  steps,
  options,
  roles: {
    waiting: 'following',
    asking: 'seeking',
    holder: 'leading',
    free: 'neutral',
    held: 'leading',
    resource: 'neutral',
    ...peerRoles,
  },
  sometimes: leaseSituations,
  readsClock: true,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  scene,
  sceneCaption,
  figures: [{ id: 'timeline', title: 'Timeline', below: 'scene' }],
  band: { role: 'holder' },
  stepLabels,
  periods,
  names: { K: 'Lease store', S: 'Client', R: 'Resource' },
} satisfies Partial<ProtocolSpec>;

export function defineLease(spec: Omit<ProtocolSpec, keyof typeof shared>): ProtocolDefinition {
  const defined = defineProtocol({ ...shared, ...spec });
  return { ...defined, timers: defined.timers.filter(({ name, isOptional }) => isOptional || TIMERS.includes(name)) };
}
