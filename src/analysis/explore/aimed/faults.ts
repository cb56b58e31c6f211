/** Faults that are aimed at one event: at the process that has just acted, or at the messages that it has just sent. */
import { unreachable } from '../../../core/base/assert.ts';
import type { Address, Fault, Micros, ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { wrongLink } from '../../../core/scenario/validate/cast.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import type { AddableKind } from '../space.ts';
import { MS } from './setting.ts';

/** The other two kinds belong to the setting of a try. */
export type AimedKind = Exclude<AddableKind, 'trigger' | 'corrupt'>;

export interface Aim {
  readonly scenario: Scenario;
  /** The kinds that a fault may bring with it. */
  readonly kinds: readonly AddableKind[];
  readonly process: ProcessId;
  /** What the process sent to others in this step. */
  readonly sent: readonly Address[];
  /** Just after the step. */
  readonly at: TrueTime;
  readonly length: Micros;
}

const MAX_RESTARTS = 4;

/** May be empty: a step that sent nothing has no message to drop. */
export function faultsAt(kind: AimedKind, aim: Aim, random: RandomSource): readonly Fault[] {
  const { process, at, length } = aim;
  const lasting = { at, until: at + length };
  switch (kind) {
    case 'crash':
      return crash(aim, random);
    case 'pause':
    case 'isolate':
      return [{ kind, process, ...lasting }];
    case 'partition':
      return partition(aim, random);
    case 'cut':
      return linkOf(aim, random).map((link) => ({ kind, ...link, bothWays: random.chance(0.5), ...lasting }));
    case 'degrade':
      return linkOf(aim, random).map((link) => ({
        kind,
        ...link,
        bothWays: false,
        delay: [length, length],
        ...lasting,
      }));
    case 'drop':
      return someSent(aim, random).map((message) => ({ kind, message, at }));
    case 'delay':
      return someSent(aim, random).map((message) => ({ kind, message, by: length, at }));
    case 'duplicate':
      return random.someOf(aim.sent, 1).flatMap((message): Fault[] => {
        const late: Fault[] = aim.kinds.includes('delay') ? [{ kind: 'delay', message, by: length, copy: 2, at }] : [];
        return [{ kind, message, at }, ...late];
      });
    case 'skew':
      return [{ kind, process, by: random.oneOf([-length, length]), at }];
    case 'drift':
      return [{ kind, process, ppm: random.oneOf([-1, 1]) * random.anyScale(1, 5_000) * 100, ...lasting }];
    default:
      return unreachable(kind);
  }
}

/** Half of the crashes come in the middle of the step, so that some of its messages never leave. */
function crash(aim: Aim, random: RandomSource): readonly Fault[] {
  const { scenario, process, at, length } = aim;
  if (!scenario.processes.includes(process)) return [];
  const unsent = aim.kinds.includes('drop') && random.chance(0.5) ? faultsAt('drop', aim, random) : [];
  return [...unsent, { kind: 'crash', process, at, until: at + length }];
}

/** The process restarts several times before `end`, and each time begins anew from what it has stored. */
export function crashLoop({ scenario, process, at: from }: Aim, end: TrueTime, random: RandomSource): readonly Fault[] {
  if (!scenario.processes.includes(process)) return [];
  const count = random.within(2, MAX_RESTARTS);
  const stretch = Math.floor((end - from) / (count + 1) / MS);
  return Array.from({ length: stretch < 2 ? 0 : count }, (_, index) => {
    const at = from + (index * stretch + random.within(stretch >> 1, stretch)) * MS;
    return { kind: 'crash', process, at, until: at + MS };
  });
}

/** Leaves the process in a minority, often alone. */
function partition({ scenario, process, at, length }: Aim, random: RandomSource): readonly Fault[] {
  const { processes, clients } = scenario;
  const others = processes.filter((other) => other !== process);
  if (others.length === 0) return [];
  const near = [process, ...random.someOf(others, random.within(0, Math.floor((others.length - 1) / 2)))];
  const far = others.filter((other) => !near.includes(other));
  if (random.chance(0.5)) for (const client of clients) if (client !== process) random.oneOf([near, far]).push(client);
  return [{ kind: 'partition', groups: [near, far], at, until: at + length }];
}

/** One link from or to the process; none if it has no peer. */
function linkOf({ scenario, process }: Aim, random: RandomSource): readonly { from: ProcessId; to: ProcessId }[] {
  const peers = [...scenario.processes, ...scenario.clients].filter((id) => !wrongLink(process, id, scenario));
  return random
    .someOf(peers, 1)
    .map((peer) => (random.chance(0.7) ? { from: process, to: peer } : { from: peer, to: process }));
}

function someSent({ sent }: Aim, random: RandomSource): readonly Address[] {
  return random.chance(0.3) ? sent : random.someOf(sent, random.within(1, sent.length));
}
