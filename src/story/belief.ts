/** What one process believes at a time, from the past alone: its role, what it waits for, and what it has stored. */
import * as strings from '#strings/moments.ts';
import { asSentence, joined } from '../core/base/words.ts';
import type { ProcessId, TrueTime } from '../core/model/scenario.ts';
import { tellObstacles } from '../core/sim/define/obstacles.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import type { Fact } from '../core/sim/protocol/presentation.ts';
import type { World } from '../core/sim/world.ts';
import { leadingRole } from './leading-role.ts';
import { tellWait } from './outcome/tell-account.ts';

/** The inspector has the whole state. */
const MAX_FACTS = 7;
const LONGEST_VALUE = 40;

export interface Belief {
  readonly text: string;
  /** The short fields of its state. None while it is down. */
  readonly facts: readonly Fact[];
}

export function beliefOf(run: Simulation, process: ProcessId, at: TrueTime): Belief {
  const world = passingWorld(run, at);
  const own = world.processes.find(({ id }) => id === process);
  if (own === undefined) return { text: '', facts: [] };
  const status = tellObstacles(world, undefined, [process]);
  if (own.status === 'crashed') return { text: String(status), facts: [] };
  const facts = run.protocol
    .describe(own.snapshot)
    .facts.filter(({ value, isDetail }) => !isDetail && /[^–\s]/.test(value) && value.length <= LONGEST_VALUE)
    .slice(0, MAX_FACTS);
  const role = tellOutdatedLead(run, world, process) ?? tellRole(run, process, at);
  return { text: String(joined([status, role, tellWait(run, process, at)])), facts };
}

/** It has the leading role, which another process has taken in a later epoch. */
function tellOutdatedLead({ protocol }: Simulation, { processes }: World, process: ProcessId): string | undefined {
  const role = leadingRole(protocol);
  const holders = processes
    .map(({ id, snapshot }) => ({ id, ...protocol.describe(snapshot) }))
    .filter((one) => one.role === role?.id)
    .sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0));
  const [newest] = holders;
  const own = holders.find(({ id }) => id === process);
  if (!role || !own?.badge || !newest?.badge || (own.epoch ?? Infinity) >= (newest.epoch ?? 0)) return undefined;
  return strings.wasReplaced(process, role.title, own.badge, newest.id, newest.badge);
}

/** The protocol's own words for the role that the process took last. */
function tellRole({ protocol, trace }: Simulation, process: ProcessId, at: TrueTime): string | undefined {
  const lane = trace.lanes.indexOf(process);
  const step = trace.steps('role', 0, trace.countAt(at)).findLast((id) => trace.lane(id) === lane);
  const text = step === undefined ? undefined : protocol.sentence(trace.seen(step));
  return text && asSentence(text);
}
