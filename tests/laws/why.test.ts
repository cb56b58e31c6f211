/** The reason for a click's result agrees with the trace, whatever other faults the run has. */

import { expect, it } from 'vitest';
import { timeText } from '../../src/core/base/words.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { whyOf } from '../../src/story/why/why.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { runText } from '../support/gallery-run.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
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

/** A law checks the reasons that match its pattern. Its examples must match, so that no rewording silences it. */
const LAWS = [
  {
    pattern: /never reads the time|do not jump|No message needs/,
    examples: [
      'raft duration=1s\n@500ms skew S1 by=1s',
      'vector duration=1s\n@500ms skew S1 by=1s',
      'lease duration=1s\n@500ms skew S1 by=1s',
      'two-phase-commit duration=1s\n@100ms C1 write x\n@50ms cut S1-S2',
    ],
    check: ({ run, before }) => expect(sends(run)).toEqual(sends(before)),
  },
  {
    pattern: /reaches (\w+) at ([\d.]+ s)/,
    examples: [
      'raft seed=42 duration=2s\n@1s drop S4-S1.25',
      'rpc duration=2s\n@100ms C1 append x=1\n@0s drop C1-S1.1',
      'links duration=1s\nnetwork transport=reliable\n@0s drop S1-S2.1',
    ],
    check: ({ run }, to, time) => expect(eventsAt(run, 'receive', time).map(({ process }) => process)).toContain(to),
  },
  {
    pattern: /at ([\d.]+ s) it elects (\w+)/,
    examples: ['raft seed=42 duration=2s\n@1s crash S4'],
    check: ({ run }, time, leader) =>
      expect(
        eventsAt(run, 'step', time).some(({ process, detail }) => process === leader && detail.role === 'leader'),
      ).toBe(true),
  },
  {
    pattern: /^(\d+) of (\d+) .* remains?,/,
    examples: ['raft seed=42 duration=2s\n@1s crash S1'],
    check: ({ run, fault: { at, until = Infinity } }, count, size) => {
      const times = [at, ...eventsOfKind(run.trace, 'fault').map((id) => run.trace.at(id))].filter(
        (time) => at <= time && time < until,
      );
      expect(running(run, size, times).map((counts) => Math.min(...counts))).toContain(Number(count));
    },
  },
  {
    pattern: /^\w+ ([\d.]+ s).* only (\d+) of (\d+) .* running/,
    examples: ['raft processes=3 duration=2s\n@0s crash S1\n@1s crash S2'],
    check: ({ run }, time, count, size) => {
      const times = eventsAt(run, 'fault', time).map(({ at }) => at);
      expect(running(run, size, times).flat()).toContain(Number(count));
    },
  },
];

/** The reasons for the run's last fault, after the laws have checked them. */
function checkedReasons(run): string[] {
  const { faults } = run.scenario;
  const before = runToEnd({ ...run.scenario, faults: faults.slice(0, -1) }, run.protocol);
  return [true, false].map((isTolerated) => {
    const text = String(whyOf(run, before, [faults.length - 1], isTolerated)?.text ?? '');
    try {
      expect(text.replace(/“.*”/, 'caption')).not.toMatch(/undefined|NaN|Infinity|<\/| {2}|\. /);
      for (const { pattern, check } of LAWS) {
        const found = pattern.exec(text);
        if (found) check({ run, before, fault: faults.at(-1) }, ...found.slice(1));
      }
    } catch (error) {
      error.message += `\n${text}\n${printText(run.scenario, run.protocol)}`;
      throw error;
    }
    return text;
  });
}

it.each(LAWS)('the pattern $pattern matches the reasons for its examples', ({ pattern, examples }) => {
  for (const text of examples)
    expect(checkedReasons(runText(text)), text).toContainEqual(expect.stringMatching(pattern));
});

it('explains a drift under logical clocks by the timers that it slows', () => {
  expect(checkedReasons(runText('vector seed=3 duration=2s\n@440ms drift S3 ppm=-500000'))).toContain(
    'The clock of S3 only drives its timers, which now run slower.',
  );
});

it.each(protocols)('gives true reasons for random clicks on $id', ({ id, tolerance }) => {
  for (let number = 0; number < sampled(casesPerProtocol(tolerance ? 6 : 2)); number += 1)
    checkedReasons(clickedRun(id, number));
});
