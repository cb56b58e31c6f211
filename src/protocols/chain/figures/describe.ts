/** Servers and the control plane as facts. */

import { inMs } from '../../../core/base/words.ts';
import type { Fact } from '../../../core/sim/define.ts';
import { raftOf } from '../../raft/algorithm/embedded.ts';
import { chainOf } from '../algorithm/configuration.ts';
import type { ControlState } from '../algorithm/control-plane.ts';
import { cleanOf } from '../algorithm/objects.ts';
import { inProcess, isSynced, lastSeq, type ServerState } from '../algorithm/state.ts';

export function describeServer(state: ServerState, role: string) {
  const { configuration, acked, objects, leaseUntil } = state;
  const dirty = inProcess(state).map(({ key, version }) => `${key} v${version}`);
  const clean = objects.versions.entries().map(([key]) => `${key}=${cleanOf(objects, key, acked)?.value ?? 'none'}`);
  return {
    facts: [
      fact('chain', chainOf(configuration).join(' → ') || 'not known'),
      fact('updates', String(lastSeq(state))),
      fact('acknowledged', String(acked)),
      fact('in process', dirty.join(' ') || 'none'),
      fact('up to date', role !== 'outside' && isSynced(state) ? 'yes' : 'not yet'),
      fact('objects', clean.join(' ') || 'none'),
      fact('lease until', inMs(leaseUntil, 0), false),
    ],
  };
}

export function describeControl({ configuration, reports, member }: ControlState) {
  const heard = Object.entries(reports).flatMap(([id, { heartbeat }]) => (heartbeat === null ? [] : [id]));
  const facts = [
    fact('epoch', String(configuration.epoch)),
    fact('chain', chainOf(configuration).join(' → ') || 'none yet'),
    fact('heard of', heard.join(' ') || 'nobody', false),
  ];
  if (member === null) return { facts };
  const { term, votedFor, log, commitIndex, leader } = raftOf(member);
  return {
    facts: [
      fact('current term', String(term)),
      fact('voted for', votedFor ?? '–'),
      fact('log', `${log.entries.length} entries, ${commitIndex} committed`),
      fact('leader', leader ?? 'not known', false),
      ...facts,
    ],
  };
}

function fact(name: string, value: string, stable = true): Fact {
  return { name, value, stable };
}
