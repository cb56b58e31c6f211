/** What really happens in a run can be asked for: by a goal, without a warning, and by a query with the same words. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { goalWarning } from '../../src/core/scenario/hints/goal-warning.ts';
import { eventOf } from '../../src/core/scenario/query/find-events.ts';
import { readEvent } from '../../src/core/scenario/query/read-events.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { goalNames, visibleFields } from '../../src/core/sim/goal/names.ts';
import { valueText } from '../../src/core/sim/goal/print-value.ts';
import { readGoal } from '../../src/core/sim/goal/read-goal.ts';
import { valueOfJson } from '../../src/core/sim/goal/values.ts';
import { isTransportStep } from '../../src/core/sim/network/transport/steps.ts';
import { saidBy } from '../../src/core/sim/selection/said.ts';
import { eventText } from '../../src/core/sim/selection/selection.ts';
import { counter } from '../support/counter.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const WORK = 1_000;

/** `term=2`, for each field with a value that needs no quotes. */
function testsOf(data): string[] {
  return Object.entries(data ?? {})
    .flatMap(([field, json]) =>
      json === undefined ? [] : `${field}=${json === 'none' ? '"none"' : valueText(valueOfJson(json))}`,
    )
    .filter((test) => /^[a-z]\w*=(?:[a-z][\w-]{0,20}|\d{1,9}(?:\.[A-Z]\w+)?|\[[\d,]{1,40}\]|"none")$/i.test(test));
}

describe.each(labProtocols.map((one) => [one.id, one]))('%s', (id, protocol) => {
  it('reads its own events and states', () => {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), id);
    for (let count = 0; count < casesPerProtocol(4); count += 1) {
      const { scenario } = scenarioOf(pick(protocol.gallery).text);
      const run = advance(begin(scenario, protocol), scenario.duration, WORK);
      const { trace } = run;
      const names = goalNames(scenario, protocol);
      const reachedAt = (goal: string) => {
        const read = readGoal(goal, names);
        expect(read.error ?? read.value.misfit, goal).toBeUndefined();
        return advance(begin({ ...scenario, goal }, protocol), run.reached).matches.find(
          ({ situation }) => situation === 'goal',
        )?.at;
      };
      const events = Array.from({ length: trace.countAt(run.reached) }, (_, event) => trace.event(event))
        .map((event) => ({ ...event, ...saidBy(event, trace) }))
        .filter(
          ({ id, kind, on }) => eventText(kind) in names.events && on !== undefined && !isTransportStep(trace, id),
        );
      const kind = pick([...new Set(events.map((one) => one.kind))]);
      const { at, name, on, to, data } = pick(events.filter((one) => one.kind === kind));
      // A query knows more of an operation: also its later answer, and that its client gave up.
      const tests = testsOf(data).filter((test) => !/^value=none/.test(test));
      const place = to === undefined ? `on ${on}` : `to ${to}`;
      const text = `${eventText(kind, name && `"${name}"`)} ${place} ${pick([...tests, ''])}`;
      const first = eventOf(run, readEvent(`first ${text} ${kind === 'respond' ? 'status!=unknown' : ''}`).value);
      expect(first, text).toBeDefined();
      expect(reachedAt(text), text).toBe(trace.at(first));
      expect(atOnce(goalWarning({ ...scenario, goal: text }, protocol)), text).toBeUndefined();

      const process = pick(worldAt(run, at).processes.filter(({ client }) => !client));
      const visible = visibleFields(protocol, process.snapshot, true);
      for (const [field, read] of protocol.cardOf(process.id).direct)
        expect(read(process.snapshot), field).toEqual(visible[field] ?? null);
      const fields = testsOf(visibleFields(protocol, process.snapshot, process.status !== 'crashed'));
      const state = fields
        .filter((test) => names.fields.get(process.id).includes(test.split('=')[0]))
        .map((test) => `${process.id}.${test}`)
        .slice(0, 8)
        .join(' and ');
      if (state === '') continue;
      expect(reachedAt(state), state).toBeLessThanOrEqual(at);
      checked.add('states');
    }
  });
});

checked.atLeast({ states: 8 });
