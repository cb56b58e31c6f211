/** A scenario with roles, conditions and kinds of message is one run, however it is computed or written down. */
import { describe, expect, it } from 'vitest';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { plainScenario } from '../../src/core/scenario/plain-scenario.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { advance, amend, begin, runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { hasStaged } from '../../src/core/sim/staging/written.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { counter } from '../support/counter.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { withStagedLines } from '../support/staged-lines.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const WORK = 1_000;

/** A line that nobody or nothing matched is moot, and in the resolved form only late. Its event shifts the later ids. */
function eventsOf({ trace }) {
  const events = Array.from({ length: trace.length }, (_, id) => trace.event(id)).filter(({ kind }) => kind !== 'moot');
  const places = new Map(events.map(({ id }, place) => [id, place]));
  return events.map((event, id) => JSON.stringify({ ...event, id, cause: places.get(event.cause) }));
}

describe.each(labProtocols.map((one) => [one.id, one]))('%s', (id, protocol) => {
  function* samples() {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), id);
    for (let count = 0; count < casesPerProtocol(3); count += 1) {
      const { scenario: whole } = scenarioOf(pick(protocol.gallery).text);
      const { reached } = advance(begin(whole, protocol), whole.duration, WORK);
      const base = runToEnd({ ...whole, duration: Math.max(reached, 1000) }, protocol);
      const scenario = withStagedLines(base, pick, pick([1, 2, 4]));
      yield { base, scenario, pick, text: printText(scenario, protocol), run: runToEnd(scenario, protocol) };
    }
  }

  it('gives the events and verdicts of its resolved form, and prints as it was written', () => {
    for (const { run, text } of samples()) {
      checked.add('staged runs', Number(hasStaged(run.scenario)));
      const plain = plainScenario(run);
      expect(hasStaged(plain)).toBe(false);
      const resolved = runToEnd(plain, protocol);
      expect(eventsOf(resolved), text).toEqual(eventsOf(run));
      expect(
        resolved.verdicts.map(({ holds }) => holds),
        text,
      ).toEqual(run.verdicts.map(({ holds }) => holds));
      expect(printText(run.scenario, protocol)).toBe(text);
      expect(printText(normalScenario(run.scenario, protocol).value, protocol)).toBe(text);
    }
  });

  it('is the same in slices, after edits, and in a replay', () => {
    for (const { base, run, scenario, text, pick } of samples()) {
      const hashOf = (one) => traceHash(advance(one, one.scenario.duration).trace);
      const slices = [begin(scenario, protocol, 16)];
      while (slices.at(-1).status === 'running') slices.push(advance(slices.at(-1), scenario.duration, 40));
      const last = slices.at(-1);
      for (const one of [last, pick(slices), amend(base, scenario), amend(pick(slices), run.scenario)])
        expect(hashOf(one), text).toBe(hashOf(run));
      const at = run.trace.at(pick([...Array(run.trace.length).keys()]));
      expect(worldAt(last, at).events, text).toBe(run.trace.countAt(at));

      const faults = run.scenario.faults.toSpliced(pick([0, ...scenario.faults.keys()]), 1);
      for (const edited of [{ ...run.scenario, faults }, withStagedLines(run, pick, 1)])
        expect(hashOf(amend(pick([last, pick(slices)]), edited)), `${text}\n→ ${printText(edited, protocol)}`).toBe(
          hashOf(begin(edited, protocol)),
        );
    }
  });
});

checked.atLeast({ 'staged runs': 6 });
