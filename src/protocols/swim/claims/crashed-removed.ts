/** Strong completeness. Its deadline counts a node's own periods, so that neither a pause nor a slow clock misses it. */
import { broken, type Claim, type EventId, type LiveWorld, type ProcessId, undecided, upheld } from '../../toolkit.ts';
import { entryOf } from '../algorithm/list.ts';
import { messageOf } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';
import { findPair, running } from './members.ts';

/** A node's first probe of a crashed node in this incarnation. */
interface VainProbe {
  readonly prober: ProcessId;
  readonly target: ProcessId;
  readonly incarnation: number;
  readonly sequence: number;
  readonly event: EventId;
}

/** “Eventually” allows this many times the periods that a probe and a suspicion take. */
const SPARE = 2;

export const crashedRemoved: Claim<readonly VainProbe[]> = {
  id: 'crashed-removed',
  claim: 'A node that stays crashed is eventually removed by every running node.',
  source: `${SOURCE}, §4.3 (strong completeness)`,
  on: ['probe', 'receive', 'restart'],
  start: [],
  observe(probes, world, event) {
    const { process: prober = '' } = event;
    if (event.kind === 'restart')
      return [probes.filter((one) => one.prober !== prober && one.target !== prober), undefined];
    if (event.kind === 'receive') {
      // A node that has lost its disk can take an old ack for that of a new probe.
      const ack = messageOf(event);
      if (ack?.type !== 'Ack' || ack.payload.prober !== prober) return [probes, undefined];
      return [probes.filter((one) => one.prober !== prober || one.sequence !== ack.payload.sequence), undefined];
    }
    const { probe, sequence = 0 } = running(world, prober) ?? {};
    if (!probe || world.statusOf(probe.target) !== 'crashed') return [probes, undefined];
    const { target, incarnation } = probe;
    const isRepeated = probes.some(
      (one) => one.prober === prober && one.target === target && one.incarnation >= incarnation,
    );
    return [isRepeated ? probes : [...probes, { prober, target, incarnation, sequence, event: event.id }], undefined];
  },
  conclude(probes, world) {
    const crashed = world.processes.filter((id) => world.statusOf(id) === 'crashed');
    if (crashed.length === 0) return upheld('No node is down at the end.');
    const late = probes.find(
      (one) => periodsListed(one, world) > SPARE * (1 + Number(world.option('suspicionPeriods', one.prober))),
    );
    if (late !== undefined) {
      const message = `${late.prober} still lists the crashed ${late.target}, ${periodsListed(late, world)} periods after an unanswered ping.`;
      return broken([late.event], message);
    }
    const awaited = findPair(world, (state) => crashed.find((id) => entryOf(state, id).status !== 'dead'));
    return awaited === undefined
      ? upheld('Every running node has removed every crashed node.')
      : undecided(`${awaited[0]} has not removed ${awaited[1]} yet.`);
  },
};

/** 0 if the target is removed, or if late news of a higher incarnation has made the probe obsolete. */
function periodsListed({ prober, target, incarnation, sequence }: VainProbe, world: LiveWorld): number {
  const state = running(world, prober);
  if (state === undefined) return 0;
  const entry = entryOf(state, target);
  return entry.status === 'dead' || entry.incarnation > incarnation ? 0 : state.sequence - sequence;
}
