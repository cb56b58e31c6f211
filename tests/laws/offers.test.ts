/** A button that a popover offers works, or it says beforehand and in plain words why it cannot. */

import { describe, expect, it } from 'vitest';
import { NEW_FAULTS, newFaultOffers } from '../../src/app/player/offers/add-fault-offers.ts';
import { castOffers } from '../../src/app/player/offers/cast-offers.ts';
import { jumpOffers } from '../../src/app/player/offers/clock-offers.ts';
import { type EditPoint, faultOffer, type Offer } from '../../src/app/player/offers/offer.ts';
import { firstOffers, processFaults, processRequests } from '../../src/app/player/offers/process-menu.ts';
import { adminOffers, requestOffers } from '../../src/app/player/offers/request-offers.ts';
import { serverRequestOffers } from '../../src/app/player/offers/server-request-offers.ts';
import { sideOffers } from '../../src/app/player/offers/side-offers.ts';
import {
  linkOffers,
  promptOffers,
  rareFaultOffers,
  timerOffers,
  usualFaultOffers,
} from '../../src/app/player/offers/target-offers.ts';
import type { SystemModel } from '../../src/core/model/scenario.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { takesClients } from '../../src/core/scenario/validate/cast.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { refusalText } from '../../src/store/refusal.ts';
import { ourLessons } from '../../src/teach/lesson/our-lessons.ts';
import { runTextAt } from '../../src/teach/lesson/step-run.ts';
import { counter } from '../support/counter.ts';
import { findText } from '../support/gallery-run.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();

type Run = Pick<EditPoint, 'scenario' | 'protocol'>;

const AT = 20_000;
const TIMINGS = [
  { timing: 'synchronous' },
  { timing: 'asynchronous' },
  { timing: 'partially-synchronous', gst: AT / 2 },
  { timing: 'partially-synchronous', gst: AT * 2 },
] as const;
const MODELS: readonly SystemModel[] = TIMINGS.flatMap((timing) =>
  (['crash-stop', 'crash-recovery', 'arbitrary'] as const).map((process) => ({ ...timing, process })),
);
/** The parser's paths and keywords. */
const CODE = /\w\[\d+\]|(timing|process|gst)=|excludes|undefined/;

function pointOf({ scenario, protocol }: Run, at: number): EditPoint {
  const run = advance(begin(scenario, protocol), at);
  return { scenario, protocol, trace: run.trace, at: at + 1, world: worldAt(run, at) };
}

function offersAt(point: EditPoint): readonly Offer[] {
  const { world, at } = point;
  const states = [world.processes[0], world.processes.at(-1)];
  const [from, to] = states.map(({ id }) => id);
  const message = `${from}-${to}.1`;
  return [
    ...states.flatMap((state) => [
      ...[usualFaultOffers, rareFaultOffers, promptOffers, timerOffers].flatMap((offers) => offers(point, state)),
      ...(state.client ? requestOffers : adminOffers)(point, state.id),
      ...[serverRequestOffers, sideOffers, jumpOffers].flatMap((offers) => offers(point, state.id)),
    ]),
    ...linkOffers(point, from, to),
    faultOffer(point, 'Drop', { kind: 'drop', message, at }),
    faultOffer(point, 'Delay', { kind: 'delay', message, by: 100_000, at }),
    ...NEW_FAULTS.flatMap(({ id }) =>
      newFaultOffers(point, { kind: id, length: 500_000, from, side: [from] }).slice(-1),
    ),
  ];
}

function complaintsAbout(offers: readonly Offer[], { scenario, protocol }: Run): readonly string[] {
  return offers.flatMap(({ title, label, edit, obstacle, note }) => {
    const edited = edit(scenario);
    const result = normalEdit(scenario, edited, protocol);
    checked.add('edits', Number(result.ok && edited !== scenario));
    const refusal = result.ok ? undefined : refusalText(result.error, edited, label);
    if (obstacle === undefined && (!result.ok || edited === scenario)) return [`${label} fails: ${refusal}`];
    return [title, obstacle, note, refusal].filter((text) => text !== undefined && CODE.test(text));
  });
}

describe.each(labProtocols)('the controls of $id', (protocol) => {
  const first = scenarioOf(protocol.gallery[0].text);

  it('work or say why not, in every system model', () => {
    for (const [index, model] of MODELS.entries()) {
      const faults =
        index % 2 === 0 ? [] : [{ kind: 'crash', process: first.scenario.processes[0], at: 1000 } as const];
      const point = pointOf({ protocol, scenario: { ...first.scenario, model, faults } }, AT);
      expect(complaintsAbout(offersAt(point), point), JSON.stringify(model)).toEqual([]);
    }
  });

  it('have the same three faults in the row of every process, and keep the others in its panel', () => {
    const point = pointOf(first, AT);
    for (const state of point.world.processes) {
      const menu = [...processRequests(point, state), ...processFaults(point, state), ...firstOffers(point, state)];
      const all = [rareFaultOffers, promptOffers, timerOffers].flatMap((offers) => offers(point, state));
      const verbs = usualFaultOffers(point, state).map(({ title, verb = title }) => verb);
      expect(verbs.join()).toMatch(/^(Crash|Restart),(Pause|Resume),(Isolate|Reconnect)$/);
      expect(menu.map(({ label }) => label)).toEqual(expect.arrayContaining(all.map(({ label }) => label)));
    }
  });

  it('add and remove processes in every gallery run', () => {
    for (const { text, path } of protocol.gallery) {
      const run = scenarioOf(text);
      const offers = castOffers(run).flat();
      const [min, max] = protocol.limits.processes;
      if (min < max || takesClients(protocol)) expect(offers.length, path).toBeGreaterThan(0);
      expect(complaintsAbout(offers, run), path).toEqual([]);
    }
  });

  it('give a new client something to ask', () => {
    for (const { edit } of castOffers(first)
      .flat()
      .filter(({ obstacle }) => obstacle === undefined)) {
      const point = pointOf({ protocol, scenario: edit(first.scenario) }, AT);
      for (const client of point.scenario.clients)
        expect(requestOffers(point, client).some(({ obstacle }) => obstacle === undefined)).toBe(true);
    }
  });
});

it('the controls in the task of every lesson work or say why not', () => {
  const tasks = ourLessons.flatMap(({ lesson }) =>
    lesson.steps.flatMap(({ task }, index) => (task ? [scenarioOf(runTextAt(lesson, index, findText).value)] : [])),
  );
  expect(tasks.length).toBeGreaterThan(20);
  for (const run of tasks)
    for (const at of [0, Math.round(run.scenario.duration / 2)])
      expect(complaintsAbout([...offersAt(pointOf(run, at)), ...castOffers(run).flat()], run)).toEqual([]);
});

checked.atLeast({ edits: 2000 });
