/** A goal can name the facts of a process. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { goalWarning } from '../../src/core/scenario/hints/goal-warning.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { fieldValue, goalNames } from '../../src/core/sim/goal/names.ts';
import { valueText } from '../../src/core/sim/goal/print-value.ts';
import { readGoal } from '../../src/core/sim/goal/read-goal.ts';
import { valueOfJson } from '../../src/core/sim/goal/values.ts';
import { counter } from '../support/counter.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const WORK = 1_000;
/** A goal's length is limited, so a longer list is compared by its length. */
const MAX_ENTRIES = 8;

function written(json): string {
  if (Array.isArray(json)) return `[${json.map(written)}]`;
  // With three decimals, a number rightly gets a warning: 1.001 may mean a thousand and one.
  if (typeof json === 'number' && !Number.isInteger(json)) return json.toFixed(4);
  const value = valueOfJson(json);
  return typeof json === 'string' && value === json ? `"${json}"` : valueText(value);
}

function conditionOn(field: string, json): string {
  // A goal cannot write a text with a quotation mark, as that of Paxos with a made-up value.
  if (/^P\d+’s guess$/.test(String(json))) return `${field} != none`;
  const isLong = Array.isArray(json) && json.length > MAX_ENTRIES;
  return isLong ? `length(${field}) = ${json.length}` : `${field} = ${written(json)}`;
}

describe.each(protocols.map((one) => [one.id, one]))('%s', (id, protocol) => {
  it('gives every process a field beyond its role, and all fields from its first state', () => {
    for (const { text } of protocol.gallery) {
      const { scenario } = scenarioOf(text);
      const { fields, starts, cards } = goalNames({ ...scenario, workload: [], initial: {} }, protocol);
      for (const process of scenario.processes) {
        if (isPublished(protocol))
          expect(fields.get(process), `give the kind of ${process} facts with a field`).not.toEqual(['role']);
        expect(Object.keys(starts.get(process))).toEqual(fields.get(process));
        expect(JSON.parse(JSON.stringify(starts.get(process)))).toStrictEqual(starts.get(process));
        expect([...cards.get(process).keys()]).toEqual(protocol.cardOf(process).fields.map(([name]) => name));
      }
    }
  });

  it('accepts and reaches a goal on each field of a random state', () => {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), id);
    for (let count = 0; count < sampled(casesPerProtocol(3)); count += 1) {
      const { scenario } = scenarioOf(pick(protocol.gallery).text);
      const run = advance(begin(scenario, protocol), scenario.duration, WORK);
      const names = goalNames(scenario, protocol);
      const at = run.trace.at(pick(Array.from({ length: run.trace.countAt(run.reached) }, (_, event) => event)));
      const { id: owner, snapshot, status } = pick(worldAt(run, at).processes.filter(({ client }) => !client));
      const key = pick(['', ...names.words.keys.filter((one) => /^[a-z][\w.]*$/i.test(one))]);
      for (const field of names.fields.get(owner).filter((one) => one === key || !names.words.keys.includes(one))) {
        const json = fieldValue({ protocol, cards: names.cards }, owner, snapshot, status !== 'crashed', field);
        const goal = conditionOn(`${owner}.${field}`, json);
        const label = `${scenario.title}: ${goal}`;
        expect(JSON.parse(JSON.stringify(json)), label).toStrictEqual(json);
        checked.add('goals');
        const read = readGoal(goal, names);
        expect(read.error ?? read.value.misfit, label).toBeUndefined();
        expect.soft(atOnce(goalWarning({ ...scenario, goal }, protocol)), label).toBeUndefined();
        const { matches } = advance(begin({ ...scenario, goal }, protocol), run.reached);
        expect(matches.find(({ situation }) => situation === 'goal')?.at ?? Infinity, label).toBeLessThanOrEqual(at);
      }
    }
  });
});

checked.atLeast({ goals: 10 });
