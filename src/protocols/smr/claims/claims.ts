/** What replication of a state machine rests on: one order, each command once, and operations that depend on nothing else. */

import { bilingual } from '#language';
import type { Claim, EventId, LiveWorld, ProcessId, Step } from '../../toolkit.ts';
import { allConnected, broken, PersistentMap, stateOf, undecided, upheld } from '../../toolkit.ts';
import { stepOf, type steps } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';
import { digestOf, EMPTY } from '../algorithm/state-machine.ts';
import * as strings from '../strings.ts';

const SOURCE = 'Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach, 1990';

/** An entry as the first replica that came so far applied it. */
interface First {
  readonly event: EventId;
  readonly process: ProcessId;
  readonly said: string;
}

function firstOf({ id, process }: Step<typeof steps, 'apply'>, said: string): First {
  return { event: id, process, said };
}

export const sameState: Claim<PersistentMap<First>, Step<typeof steps, 'apply'>> = {
  id: 'same-state',
  claim: 'Replicas that have applied the same log have the same state.',
  source: `${SOURCE}, §2`,
  on: ['apply'],
  start: PersistentMap.empty(),
  observe(byLog, _world, step) {
    const { index, log, state } = step.detail;
    const first = byLog.get(log);
    if (first === undefined) return [byLog.set(log, firstOf(step, state)), undefined];
    if (first.said === state) return [byLog, undefined];
    const message =
      first.process === step.process
        ? bilingual(strings.differsFromItself, step.process, index)
        : bilingual(strings.differsFrom, step.process, index, first.process);
    return [byLog, broken([first.event, step.id], message)];
  },
};

export const sameOrder: Claim<PersistentMap<First>, Step<typeof steps, 'apply'>> = {
  id: 'same-order',
  claim: 'At each index every replica applies the same command.',
  source: `${SOURCE}, §3; Cachin, Guerraoui, Rodrigues 2011, §6.1`,
  on: ['apply'],
  start: PersistentMap.empty(),
  observe(byIndex, _world, step) {
    const { index, command } = step.detail;
    const first = byIndex.get(String(index));
    if (first === undefined) return [byIndex.set(String(index), firstOf(step, command)), undefined];
    if (first.said === command) return [byIndex, undefined];
    const message = bilingual(strings.otherCommand, index, step.process, command, first.process, first.said);
    return [byIndex, broken([first.event, step.id], message)];
  },
};

/** Remembers where each command took effect at each replica, and under a replica's id, where it last lost its disk. */
export const once: Claim<PersistentMap<EventId>> = {
  id: 'once',
  claim: 'No command takes effect twice, however often its client sends it.',
  source: `${SOURCE}, §4; Ongaro, Ousterhout 2014, §8`,
  on: ['apply', 'restart'],
  start: PersistentMap.empty(),
  observe(effects, _world, event) {
    if ('wiped' in event) return [effects.set(String(event.process), event.id), undefined];
    const step = stepOf(event);
    if (step?.name !== 'apply') return [effects, undefined];
    const { command, index, effective, replayed } = step.detail;
    // Replayed it takes effect in a new state; twice in one log it would be there at two indices.
    if (!effective || replayed) return [effects, undefined];
    const key = `${step.process} ${command}`;
    const before = effects.get(key);
    if (before === undefined || before < (effects.get(step.process) ?? 0))
      return [effects.set(key, step.id), undefined];
    const message = bilingual(strings.takesEffectTwice, step.process, command, index);
    return [effects, broken([before, step.id], message)];
  },
};

/** Remembers whether a disk was lost: the sequencer may then have begun another log. */
export const converges: Claim<boolean> = {
  id: 'converges',
  claim: 'When commands stop and the replicas are connected, all reach the same state.',
  source: `${SOURCE}, §3`,
  on: ['restart'],
  start: false,
  observe: (wasWiped, _, event) => [wasWiped || 'wiped' in event, undefined],
  conclude: (wasWiped, world) => {
    const behind = behindIn(world);
    const [sequencer = ''] = world.processes;
    const appliedBy = (process: ProcessId) => stateOf(replica, world.snapshotOf(process))?.applied ?? 0;
    const diverged = behind.find((process) => appliedBy(process) >= appliedBy(sequencer));
    if (diverged && !wasWiped && allConnected(world))
      return broken([], bilingual(strings.staysDifferent, diverged, sequencer));
    return behind.length === 0
      ? upheld(bilingual(strings.allInSameState))
      : undecided(bilingual(strings.behindAtEnd, behind.join(', ')));
  },
};

/** Who is down or has another state than the sequencer. */
function behindIn(world: LiveWorld): readonly ProcessId[] {
  const digestIn = (process: ProcessId) => digestOf(stateOf(replica, world.snapshotOf(process))?.state ?? EMPTY);
  const [sequencer = ''] = world.processes;
  const digest = digestIn(sequencer);
  return world.processes.filter((process) => world.statusOf(process) === 'crashed' || digestIn(process) !== digest);
}
