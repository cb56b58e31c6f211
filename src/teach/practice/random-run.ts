/** A random scenario from a setting. Homework depends on every draw in here: see docs/dev/rules.md before a change. */

import type { Dice } from '../../analysis/explore/aimed/dice.ts';
import { valueOrThrow } from '../../core/base/result.ts';
import { parseText } from '../../core/scenario/text.ts';
import type { RandomFault, Setting } from '../../core/sim/protocol/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Fault, Request, Scenario } from '../../core/sim/scenario.ts';

const MS = 1_000;

const parsed = new WeakMap<Setting, Scenario>();

export function randomScenario(setting: Setting, protocol: ProtocolDefinition, dice: Dice): Scenario {
  const base =
    parsed.get(setting) ??
    valueOrThrow(
      parseText(setting.text, () => protocol),
      'setting',
    );
  parsed.set(setting, base);
  return {
    ...base,
    seed: dice.within(1, 999_999),
    workload: base.workload.map((request) => atRandomTime(request, base, dice)),
    faults: [...base.faults, ...randomFaults(setting.faults ?? [], base, dice)],
  };
}

/** Within the first half of the time that is left, so that the operation can end. */
function atRandomTime(request: Request, { duration }: Scenario, dice: Dice): Request {
  if (!('at' in request.when)) return request;
  const { at } = request.when;
  return { ...request, when: { at: at + dice.within(0, Math.floor((duration - at) / 2 / MS)) * MS } };
}

/** In rounds that follow each other at once, so that a process that was left behind meets the others unrepaired. */
function randomFaults(kinds: readonly RandomFault[], base: Scenario, dice: Dice): readonly Fault[] {
  if (kinds.length === 0) return [];
  const rounds = dice.within(3, 6);
  const length = Math.floor(base.duration / rounds / MS) * MS;
  return Array.from({ length: rounds }, (_, round) => round * length).flatMap((at) =>
    dice.chance(0.75) ? randomFault(dice.oneOf(kinds), base, { at, until: at + length }, dice) : [],
  );
}

function randomFault(
  kind: RandomFault,
  { processes, network }: Scenario,
  span: { readonly at: number; readonly until: number },
  dice: Dice,
): Fault {
  if (kind === 'partition') {
    const few = dice.someOf(processes, dice.within(1, processes.length >> 1));
    return { kind, groups: [few, processes.filter((id) => !few.includes(id))], ...span };
  }
  const process = dice.oneOf(processes);
  if (kind !== 'slow') return { kind, process, ...span };
  const delay = network.delay[1] * dice.within(2, 12);
  return { kind: 'degrade', from: process, to: '*', bothWays: dice.chance(0.5), delay: [delay, delay], ...span };
}
