/** Seeded clicks on a run, as a user makes them: mostly where the player rests, and often at the end. */
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import type { Fault } from '../../src/core/model/scenario.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { endOf } from '../../src/core/sim/engine/script.ts';
import { passingWorld, runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../src/core/sim/randomness.ts';
import { editMoment } from '../../src/store/edit-moment.ts';
import { settledRun } from '../../src/story/go-on.ts';
import { moments } from '../../src/story/moments/moments.ts';

export type Pick = <Item>(items: readonly Item[]) => Item;

export function picker(seed: number, name: string): Pick {
  let count = 0;
  return (items) => present(items[drawWithin(seed, `${name}/${count++}`, [0, items.length - 1])], 'item');
}

export const CLICK_COUNTS = [1, 1, 1, 1, 2, 2, 3];

/** The run after some clicks, made longer as the page does it. */
export function withClicks(start: Simulation, pick: Pick, count: number = pick(CLICK_COUNTS)): Simulation {
  let run = start;
  const wanted = start.scenario.faults.length + count;
  while (run.scenario.faults.length < wanted) {
    const fault = randomClick(run, pick);
    const edited = fault && normalScenario({ ...run.scenario, faults: [...run.scenario.faults, fault] }, run.protocol);
    if (fault && edited?.ok) run = atOnce(settledRun(runToEnd(edited.value, run.protocol), fault.at, endOf(fault)));
  }
  return run;
}

export function randomClick(run: Simulation, pick: Pick): Fault | undefined {
  const { scenario, trace } = run;
  const share = (percent: number) => Math.ceil((scenario.duration * percent) / 100_000) * 1000;
  const rest = pick(moments(run)).at;
  const at = editMoment(run, pick([rest, rest, share(pick([...Array(100).keys()]))]));
  const span = pick([{ at }, { at, until: at + share(pick([5, 15, 30, 50])) }]);
  const process = pick(pick([scenario.processes, scenario.processes, trace.lanes]));
  const sends = eventsOfKind(trace, 'send').filter((id) => trace.from(id) !== trace.to(id));
  const send = sends.findLast((id) => trace.at(id) <= at) ?? sends[0];
  const kind = pick([
    ...['crash', 'crash', 'crash', 'crash', 'pause', 'pause', 'isolate', 'cut', 'cut', 'partition', 'partition'],
    ...['drop', 'drop', 'delay', 'duplicate', 'skew', 'drift', 'trigger', 'wipe'],
  ] as const);
  if (kind === 'crash' || kind === 'pause' || kind === 'isolate') return { kind, process, ...span };
  if (kind === 'wipe') return { kind, process, at };
  if (kind === 'skew') return { kind, process, at, by: pick([-500_000, -50_000, 100_000, 1_000_000]) };
  if (kind === 'drift') return { kind, process, at, ppm: pick([-500_000, 100_000, 1_000_000]) };
  if (kind === 'trigger') {
    const timer = passingWorld(run, at).processes.find(({ id }) => id === process)?.timers[0];
    return timer && { kind, process, at, timer: timer.name };
  }
  if (kind === 'partition') {
    const all = pick([scenario.processes, trace.lanes]);
    const side = all.filter(() => pick([true, false]));
    return { kind, groups: [side, all.filter((id) => !side.includes(id))], ...span };
  }
  if (send === undefined) return undefined;
  const [from = '', to = ''] = [trace.lanes[trace.from(send)], trace.lanes[trace.to(send)]];
  if (kind === 'cut') return { kind, from, to, bothWays: pick([true, true, false]), ...span };
  const target = { at: trace.at(send), message: trace.address(send) };
  return kind === 'delay' ? { kind, ...target, by: share(pick([5, 20])) } : { kind, ...target };
}
