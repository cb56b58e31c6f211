/** "Add Worker 5" adds a worker. */
import { describe, expect, it } from 'vitest';
import { castOffers } from '../../src/app/player/offers/cast-offers.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { lettersOf } from '../../src/core/sim/display-name.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { nameOf } from '../../src/story/names.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const AT = 100_000;
const idsOf = ({ processes, clients }) => [...processes, ...clients];

function additionsTo({ scenario, protocol }: ReturnType<typeof scenarioOf>) {
  return castOffers({ scenario, protocol })
    .flat()
    .filter(({ edit, obstacle }) => obstacle === undefined && idsOf(edit(scenario)).length > idsOf(scenario).length)
    .map(({ title, edit }) => ({ title, protocol, scenario: normalEdit(scenario, edit(scenario), protocol).value }));
}

describe.each(protocols)('$id', (protocol) => {
  it('runs every offered addition as the kind of process that its button names', () => {
    const runs = protocol.gallery.map(({ text }) => scenarioOf(text));
    const byCast = new Map(runs.map((run) => [idsOf(run.scenario).join(), run]));
    for (const before of [...byCast.values(), ...additionsTo(runs[0])])
      for (const after of additionsTo(before)) {
        const { processes } = worldAt(advance(begin(after.scenario, protocol), AT), 0);
        for (const { id, snapshot } of processes.filter((one) => !idsOf(before.scenario).includes(one.id))) {
          const first = processes.find((one) => one.id !== id && lettersOf(one.id) === lettersOf(id));
          expect(after.title).toContain(nameOf(after, id));
          if (first) expect(snapshot.machine.id, after.title).toBe(first.snapshot.machine.id);
        }
      }
  });
});

it.each([
  ['load-balancer processes=U1,U2,B1,B2,S1', ['Client', 'U2', 'Balancer', 'B2', 'Server'], 'Add Server 2'],
  ['mapreduce processes=M1,M2,W1,F1,F2', ['Master', 'M2', 'Worker', 'File system', 'F2'], 'Add Worker 2'],
])('%s opens, and names no process after a kind that it is not', (text, names, offer) => {
  const run = scenarioOf(text);
  expect(run.scenario.processes.map((id) => nameOf(run, id))).toEqual(names);
  expect(additionsTo(run).map(({ title }) => title)).toEqual([offer]);
});
