/** "Add Worker 5" adds a worker, and no added request, fault or client replaces a figure. */
import { describe, expect, it } from 'vitest';
import { actionOffer } from '../../src/app/player/controls/action-offer.ts';
import { shownSetting } from '../../src/app/player/controls/shown-setting.ts';
import { castOffers } from '../../src/app/player/offers/cast-offers.ts';
import { exampleOperations, requestOffer } from '../../src/app/player/offers/request-offers.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { lettersOf } from '../../src/core/sim/display-name.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { formNameOf } from '../../src/draw/scene/form-name.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { nameOf } from '../../src/story/names.ts';
import { counter } from '../support/counter.ts';
import { everyOther } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const AT = 100_000;
/** Enough for a scene to have its rows, and few enough for the law to be quick. */
const MAX_EVENTS = 400;
const idsOf = ({ processes, clients }) => [...processes, ...clients];

function additionsTo({ scenario, protocol }: ReturnType<typeof scenarioOf>) {
  return castOffers({ scenario, protocol })
    .flat()
    .filter(({ edit, obstacle }) => obstacle === undefined && idsOf(edit(scenario)).length > idsOf(scenario).length)
    .map(({ title, edit }) => ({ title, protocol, scenario: normalEdit(scenario, edit(scenario), protocol).value }));
}

/** The first part of each gallery run, and of the first one under each choice of the topic's settings. */
function startsOf(protocol) {
  const started = (scenario) => advance(begin(scenario, protocol), Math.floor(scenario.duration / 2), MAX_EVENTS);
  const gallery = everyOther(protocol.gallery).map(({ path, text }) => ({
    path,
    run: started(scenarioOf(text).scenario),
  }));
  const chosen = gallery.slice(0, 1).flatMap(({ path, run }) =>
    (protocol.controls?.(run.scenario).settings ?? []).flatMap((setting) => {
      const shown = shownSetting(run, setting);
      if (shown === undefined || shown.kind === 'runs' || shown.kind === 'slider' || shown.obstacle) return [];
      return [...shown.choices.keys()]
        .flatMap((choice) => normalEdit(run.scenario, shown.set(choice)(run.scenario), protocol).value ?? [])
        .map((scenario) => ({ path: `${path} with ${JSON.stringify(scenario.options)}`, run: started(scenario) }));
    }),
  );
  return [...gallery, ...chosen];
}

/** The scenarios after one press: a button of the topic, a request, a fault of each usual kind, or a new client. */
function afterOnePress(run) {
  const { scenario, protocol } = run;
  const { processes, clients, faults } = scenario;
  const at = run.reached;
  const point = { ...run, at, world: worldAt(run, at) };
  const buttons = (protocol.controls?.(scenario).actions ?? [])
    .map((action) => actionOffer(run, point, action, undefined))
    .flatMap((offer) => (offer.ok && offer.value.obstacle === undefined ? [offer.value] : []));
  const requests = clients.flatMap((client) =>
    exampleOperations(point, client).map(({ text }) => ({ ...requestOffer(point, client, text), title: text })),
  );
  const added = [processes[0], ...clients.slice(0, 1)].flatMap((process) => [
    { kind: 'crash', process },
    { kind: 'pause', process },
    { kind: 'skew', process, by: AT },
    { kind: 'partition', groups: [[process], idsOf(scenario).filter((id) => id !== process)] },
  ]);
  return [
    ...[...buttons, ...requests].map(({ title, edit }) => ({ title, scenario: edit(scenario) })),
    ...added.map((fault) => ({ title: fault.kind, scenario: { ...scenario, faults: [...faults, { ...fault, at }] } })),
  ]
    .map(({ title, scenario: edited }) => ({ title, scenario: normalEdit(scenario, edited, protocol).value }))
    .filter((one) => one.scenario !== undefined)
    .concat(additionsTo(run).filter((one) => one.scenario.clients.length > clients.length));
}

/** The parts by which one knows a figure. An edit may add to them, such as a row for a new key. */
function partsOf({ scene, cards }): readonly string[] {
  const { crowd, logs, plots = [] } = scene;
  return [
    `the form ${formNameOf(scene)}`,
    ...[crowd?.subscript, logs?.ruler, logs?.subscript].flatMap((name) => (name ? `logs with ${name}` : [])),
    ...(crowd?.timers ?? []).map((name) => `the timer ${name}`),
    ...plots.map((_, index) => `plot ${index + 1}`),
    ...cards.flatMap(({ id, rows, color }) => [`${id} in ${color}`, ...rows.map(({ label }) => `${id}: ${label}`)]),
  ];
}

describe.each(protocols)('$id', (protocol) => {
  it('keeps the form, the rows and the colours of each scene when a request, a fault or a client is added', () => {
    const figures = figureTitles(protocol).filter(({ id }) => isScene(protocol, id));
    const lost = startsOf(protocol).flatMap(({ path, run }) => {
      const edits = afterOnePress(run);
      // The edits begin later, so the same world shows what they change in the scene's choices.
      return [0, Math.max(0, run.reached - 1)].flatMap((at) => {
        const world = worldAt(run, at);
        return figures.flatMap(({ id }) => {
          const before = partsOf(contentOf(run, world, id));
          return edits.flatMap(({ title, scenario: edited }) => {
            const after = partsOf(contentOf({ ...run, scenario: edited }, world, id));
            // A liar's card shows what it says instead of what it decides, and a button may make one from the start.
            const liars = edited.faults.filter((fault) => fault.kind === 'corrupt' && fault.at <= at);
            // A forged item has no place under the ruler of `links`. Readers found its cards clearer than logs beside it.
            if (protocol.id === 'links' && edited.faults.some(({ kind }) => kind === 'corrupt')) return [];
            checked.add('parts', before.length);
            return before
              .filter((part) => !after.includes(part) && !liars.some(({ process }) => part.startsWith(`${process}:`)))
              .map((part) => `${path}, ${title}: ${part}`);
          });
        });
      });
    });
    expect([...new Set(lost)]).toEqual([]);
  });

  it('runs every offered addition as the kind of process that its button names', () => {
    const runs = protocol.gallery.map(({ text }) => scenarioOf(text));
    const byCast = new Map(runs.map((run) => [idsOf(run.scenario).join(), run]));
    for (const before of [...byCast.values(), ...additionsTo(runs[0])])
      for (const after of additionsTo(before)) {
        const { processes } = worldAt(advance(begin(after.scenario, protocol), AT), 0);
        for (const { id, snapshot } of processes.filter((one) => !idsOf(before.scenario).includes(one.id))) {
          const first = processes.find((one) => one.id !== id && lettersOf(one.id) === lettersOf(id));
          checked.add('additions');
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

checked.atLeast({ parts: 40000, additions: 20 });
