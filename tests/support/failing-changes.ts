/** Tests which claim a changed rule breaks. `laws/mistakes.test.ts` asks only that each offered one does some harm. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { scenarioOf } from '../laws/run.ts';

/** Semicolons separate the lines. */
export function runOf(lines: string) {
  const { scenario, protocol } = scenarioOf(lines.replaceAll('; ', '\n'));
  return runToEnd(scenario, protocol);
}

export function failuresOf(lines: string): readonly string[] {
  const run = runOf(lines);
  const broken = run.protocol.monitors.filter((_, place) => run.verdicts[place].holds === false).map(({ id }) => id);
  return /more (does not finish|does not end|finishes only part)/.test(outcomeOf(run).text)
    ? [...broken, 'undone']
    : broken;
}

/** A case has a `rule` line, the claim that breaks or `undone`, and the scenario after the protocol's name. */
export function testFailingChanges(id: string, cases: readonly (readonly [string, string, string])[]) {
  it.each(cases)(`${id} with the rule %s fails: %s`, (change, failure, lines) => {
    expect(failuresOf(`${id} ${lines}`)).toEqual([]);
    expect(failuresOf(`${id} ${lines}; rule ${change}`)).toContain(failure);
  });
}
