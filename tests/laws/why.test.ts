/** The reason for a click's result agrees with the trace, whatever other faults the run has. */
import { expect, it } from 'vitest';
import { timeText } from '../../src/core/base/words.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { whyOf } from '../../src/story/why/why.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';

const sends = ({ trace }) =>
  eventsOfKind(trace, 'send').map((id) => `${trace.at(id)} ${trace.address(id)} ${trace.word(id)}`);
const eventsAt = ({ trace }, kind, time) =>
  eventsOfKind(trace, kind)
    .filter((id) => timeText(trace.at(id)) === time)
    .map((id) => trace.event(id));

/** For each group of `size` that the protocol needs, how many of it run at each of these times. */
function running(run, size, times) {
  const needs = run.protocol.tolerance.needs({ ...run, world: passingWorld(run, run.reached) });
  const countIn = (among) => (at) =>
    passingWorld(run, at).processes.filter(({ id, status }) => status === 'up' && among.includes(id)).length;
  return needs.filter(({ among }) => among.length === Number(size)).map(({ among }) => times.map(countIn(among)));
}

const LAWS = [
  [
    /never reads the time of day|do not jump|No message needs/,
    ({ run, before }) => expect(sends(run)).toEqual(sends(before)),
  ],
  [
    /reaches (\w+) at ([\d.]+ s)/,
    ({ run }, to, time) => expect(eventsAt(run, 'receive', time).map(({ process }) => process)).toContain(to),
  ],
  [
    /at ([\d.]+ s) it elects (\w+)/,
    ({ run }, time, leader) =>
      expect(
        eventsAt(run, 'step', time).some(({ process, detail }) => process === leader && detail.role === 'leader'),
      ).toBe(true),
  ],
  [
    /^(\d+) of (\d+) .* remains?,/,
    ({ run, fault: { at, until = Infinity } }, count, size) => {
      const times = [at, ...eventsOfKind(run.trace, 'fault').map((id) => run.trace.at(id))].filter(
        (time) => at <= time && time < until,
      );
      expect(running(run, size, times).map((counts) => Math.min(...counts))).toContain(Number(count));
    },
  ],
  [
    /^\w+ ([\d.]+ s).* only (\d+) of (\d+) .* running/,
    ({ run }, time, count, size) =>
      expect(
        running(
          run,
          size,
          eventsAt(run, 'fault', time).map(({ at }) => at),
        ).flat(),
      ).toContain(Number(count)),
  ],
] as const;

it.each(protocols)('gives true reasons for random clicks on $id', ({ id, tolerance }) => {
  for (let number = 0; number < casesPerProtocol(tolerance ? 6 : 2); number += 1) {
    const run = clickedRun(id, number);
    const { faults } = run.scenario;
    const before = runToEnd({ ...run.scenario, faults: faults.slice(0, -1) }, run.protocol);
    for (const isTolerated of [true, false]) {
      const { text = '' } = whyOf(run, before, [faults.length - 1], isTolerated) ?? {};
      try {
        expect(text.replace(/“.*”/, 'caption')).not.toMatch(/undefined|NaN|Infinity| {2}|\. /);
        for (const [pattern, law] of LAWS) {
          const found = pattern.exec(text);
          if (found) law({ run, before, fault: faults.at(-1) }, ...found.slice(1));
        }
      } catch (error) {
        error.message += `\n${text}\n${printText(run.scenario, run.protocol)}`;
        throw error;
      }
    }
  }
});
