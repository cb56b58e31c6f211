/** Servers and the control plane as facts. */

import { raftOf } from '../../raft/algorithm/embedded.ts';
import { type Facts, inMs } from '../../toolkit.ts';
import { chainOf } from '../algorithm/configuration.ts';
import type { ControlState } from '../algorithm/control-plane.ts';
import { cleanOf } from '../algorithm/objects.ts';
import { inProcess, isSynced, lastSeq, type ServerState } from '../algorithm/state.ts';

export const serverFacts: Facts<ServerState> = [
  { field: 'chain', of: ({ configuration }) => chainOf(configuration) },
  { label: 'chain', of: ({ configuration }) => chainOf(configuration).join(' → ') || 'not known', stable: true },
  { field: 'updates', label: 'updates', of: lastSeq, stable: true },
  { field: 'acknowledged', label: 'acknowledged', of: 'acked' },
  (state, role) => {
    const { acked, objects } = state;
    const dirty = inProcess(state).map(({ key, version }) => `${key} v${version}`);
    const clean = objects.versions.entries().map(([key]) => `${key}=${cleanOf(objects, key, acked)?.value ?? 'none'}`);
    return [
      { name: 'in process', value: dirty.join(' ') || 'none', stable: true },
      { name: 'up to date', value: role !== 'outside' && isSynced(state) ? 'yes' : 'not yet', stable: true },
      { name: 'objects', value: clean.join(' ') || 'none', stable: true },
    ];
  },
  { label: 'lease until', of: ({ leaseUntil }) => inMs(leaseUntil, 0) },
];

export const controlFacts: Facts<ControlState> = [
  ({ member }) => {
    if (member === null) return [];
    const { term, votedFor, log, commitIndex, leader } = raftOf(member);
    return [
      { name: 'current term', value: String(term), stable: true },
      { name: 'voted for', value: votedFor ?? '–', stable: true },
      { name: 'log', value: `${log.entries.length} entries, ${commitIndex} committed`, stable: true },
      { name: 'leader', value: leader ?? 'not known' },
    ];
  },
  { label: 'epoch', of: ({ configuration }) => configuration.epoch, stable: true },
  { field: 'chain', of: ({ configuration }) => chainOf(configuration) },
  { label: 'chain', of: ({ configuration }) => chainOf(configuration).join(' → ') || 'none yet', stable: true },
  {
    label: 'heard of',
    of: ({ reports }) => Object.keys(reports).filter((id) => reports[id]?.heartbeat !== null),
    none: 'nobody',
  },
];
