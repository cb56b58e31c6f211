/** What a clock's control says is true, and the press that it offers changes the run. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { clockAdvice } from '../../src/story/clocks/clock-advice.ts';
import { type ClockFault, withClockChange } from '../../src/story/clocks/clock-change.ts';
import { clockUse } from '../../src/story/clocks/clock-use.ts';
import { ACTS_AND_INPUTS, haveSame } from '../../src/story/effects/reach-of-change.ts';
import { counter } from '../support/counter.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf, whole } from './run.ts';

const checked = counter();

it.each(labProtocols)('a process of $id ignores just the clock faults that its control says', (protocol) => {
  for (const { text, path } of [protocol.gallery[0], protocol.gallery.at(-1)]) {
    const { scenario, protocol: own } = scenarioOf(text);
    const run = whole(scenario, own);
    const ignores = (fault: ClockFault) =>
      atOnce(haveSame(ACTS_AND_INPUTS, run.trace, whole(withClockChange(scenario, { fault }), own).trace));
    for (const process of [run.trace.lanes[0], run.trace.lanes.at(-1)]) {
      const use = atOnce(clockUse(run, process, { left: Infinity }));
      const skews = [
        { kind: 'skew', process, by: 77_777_777, at: 0 },
        { kind: 'skew', process, by: -777_777, at: Math.round(scenario.duration / 7) },
      ] as const;
      expect(skews.every(ignores), `${path} ${process} ${use}`).toBe(use !== 'wall' && use !== 'stamps');
      if (use === 'none') expect(ignores({ kind: 'drift', process, ppm: 3_000_000, at: 1 }), path).toBe(true);
    }
  }
});

it.each(labProtocols)('a clock of $id leads somewhere, if it is used', (protocol) => {
  const { scenario } = scenarioOf(protocol.gallery[0].text);
  const run = whole(scenario, protocol);
  const { use, best } = atOnce(clockAdvice(run, { process: scenario.processes[0], at: 0 }));
  if (best === undefined) return expect(use).toBe('none');
  checked.add('presses');
  const edited = withClockChange(scenario, best);
  const traceOf = (one: Scenario) => whole(one, protocol).trace;
  expect(normalEdit(scenario, edited, protocol).ok).toBe(true);
  expect(atOnce(haveSame(ACTS_AND_INPUTS, traceOf(edited), traceOf({ ...edited, faults: scenario.faults })))).toBe(
    false,
  );
});

it.each(labProtocols.filter(({ id }) => id === 'lww'))('every clock of $id leads to the lost write', (protocol) => {
  const run = whole(scenarioOf(protocol.gallery[0].text).scenario, protocol);
  for (const process of run.trace.lanes) {
    const { best } = atOnce(clockAdvice(run, { process, at: 2_600_000 }));
    const { verdicts } = whole(withClockChange(run.scenario, best), protocol);
    expect(verdicts.find(({ claim }) => claim === 'later-survives').holds, process).toBe(false);
  }
});

it.each([
  ['lease', '', 'stamps'],
  ['fencing', '', 'stamps'],
  ['lease', 'break trust-local-clock', 'wall'],
])('the store of %s with “%s” uses its time of day as: %s', (id, flaw, use) => {
  const { scenario, protocol } = scenarioOf(`${id} duration=3s\n${flaw}`);
  expect(atOnce(clockUse(whole(scenario, protocol), 'K1', { left: Infinity }))).toBe(use);
});

checked.atLeast({ presses: 2 });
