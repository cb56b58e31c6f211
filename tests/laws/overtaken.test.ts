/** A process that wakes from a pause takes many steps in one instant. No sentence mixes them up. */
import { expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { occasionAt } from '../../src/story/moments/decision-telling.ts';
import { momentOfEvent } from '../../src/story/moments/moment.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);

/** Pauses a process just before it would change its role. The run ends when it wakes. */
function withPause({ scenario, protocol, trace }, pick) {
  const changes = trace.steps('role').filter((id) => trace.at(id) > 0);
  const event = pick(changes.length > 0 ? changes.slice(0, 20) : [trace.length >> 1]);
  const at = Math.max(0, trace.at(event) - 1);
  const until = at + pick([100_000, 500_000, 1_500_000]);
  const pause = { kind: 'pause', process: trace.lanes[Math.max(0, trace.lane(event))], at, until };
  return runToEnd({ ...scenario, duration: until, faults: [...scenario.faults, pause] }, protocol);
}

it.each(protocols)('a sentence of $id reads the role that its event has taken', ({ id, gallery }) => {
  const pick = picker(SEED, id);
  for (let count = 0; count < casesPerProtocol(4); count += 1) {
    const run = withPause(galleryRun(`${id}/${pick(gallery).path}`), pick);
    const { trace, protocol } = run;
    const text = printText(run.scenario, protocol);
    const first = trace.countAt(run.reached - 1);
    for (const event of trace.steps('role', first)) {
      checked.add('roles');
      const { snapshot } = occasionAt(run, event).world().processes[trace.lane(event)];
      expect(protocol.roleOf(snapshot, undefined), text).toEqual(trace.seen(event).detail);
    }
    for (let event = first; event < trace.length; event += 1)
      expect(momentOfEvent(run, event)?.text ?? '', text).not.toMatch(/undefined|NaN/);
  }
});

checked.atLeast({ roles: 4 });
