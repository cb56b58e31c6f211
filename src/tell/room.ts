/**
 * The page lays out a scene for its "room": the `SpaceNeeds` of a gallery run, stored with the protocol, or else an
 * estimate from the first state. Faults, requests and added clients do not change the room, so a shared link gives the
 * same positions.
 */

import { isSame } from '../core/base/is-same.ts';
import { memoize } from '../core/base/memoize.ts';
import type { ProcessId, Scenario } from '../core/model/scenario.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { PROGRAM_PROTOCOL } from '../core/scenario/text/code.ts';
import { numbered, takesClients } from '../core/scenario/validate/cast.ts';
import { asWritten } from '../core/sim/as-written.ts';
import { lettersOf } from '../core/sim/display-name.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import { advance, begin, passingWorld } from '../core/sim/engine/simulation.ts';
import { without } from '../core/sim/staging/lines.ts';
import { formNameOf } from '../draw/scene/form-name.ts';
import { type Content, contentOf } from '../draw/scene/input/content.ts';
import { adaptNeeds } from '../draw/scene/needs/recast-needs.ts';
import { type SpaceNeeds, withEqualCards } from '../draw/scene/needs/space-needs.ts';
import { startNeeds } from '../draw/scene/needs/start-needs.ts';
import type { FormOf } from '../draw/scene/picture.ts';
import { sceneNamed } from '../story/figure-titles.ts';
import { galleryRunOf, galleryScenario } from '../story/origin.ts';
import { type KeptRoom, keptNeeds, keptRoomsOf } from './kept-room.ts';

type Subject = Pick<Simulation, 'scenario' | 'protocol'>;

/** An estimate has room for this many clients. */
const CLIENT_SEATS = 3;

/** Undefined for a recorded run. It cannot be edited, so it is laid out from its own needs. */
export function roomOf(formOf: FormOf, run: Subject, view?: string): SpaceNeeds | undefined {
  const { scenario, protocol } = run;
  if (protocol.id === PROGRAM_PROTOCOL) return undefined;
  const figure = sceneNamed(protocol, view) ?? 'scene';
  const origin = galleryRunOf(run);
  const kept = keptRoomFor(run, figure);
  const gallery = kept ? protocol.gallery.find(({ path }) => path === kept.run) : origin;
  const model = gallery && galleryScenario(gallery, protocol);
  const start = (model && adapted(model, run, figure, gallery === origin)) ?? withClientSeats(run, figure);
  const isPrepared = start === model && gallery === origin;
  return roomFrom(formOf, { scenario: start ?? scenario, protocol }, figure, kept, isPrepared);
}

/** Memoized to return the same object after an edit, so that the layout search is not repeated. */
const roomFrom = memoize(
  (formOf: FormOf, model: Subject, figure: string, kept: KeptRoom | undefined, isPrepared: boolean): SpaceNeeds => {
    const start = startOf(model, figure);
    if (kept === undefined) return startNeeds(formOf, start);
    const needs = adaptNeeds(formOf, keptNeeds(kept), start);
    return isPrepared ? needs : withEqualCards(needs);
  },
  (formOf, { scenario, protocol }, figure, kept, isPrepared) => [
    kept ?? protocol,
    ...[formOf, figure, isPrepared, JSON.stringify({ ...scenario, duration: 0 })],
  ],
);

/**
 * The stored room of the scenario's own gallery run. Otherwise the first with the same shape, preferably one with the
 * same servers.
 */
function keptRoomFor(run: Subject, figure: string): KeptRoom | undefined {
  const all = keptRoomsOf(run.protocol).filter((room) => room.figure === figure);
  if (all.length === 0) return undefined;
  const shape = shapeOf(run, figure);
  const fitting = all.filter((room) => room.shape === shape);
  const path = galleryRunOf(run)?.path;
  const hasServers = ({ cards }: KeptRoom) =>
    isSame(cards.flatMap(([ids, flags]) => (flags.includes('c') ? [] : ids)).sort(), run.scenario.processes.toSorted());
  return fitting.find((room) => room.run === path) ?? fitting.find(hasServers) ?? fitting[0];
}

/** A key for a scene's shape: its form, and the number of rows for each kind of server. Options may change both. */
export function shapeOf(run: Subject, figure: string): string {
  const clients = regularClients(run.scenario);
  const { scene, cards } = startOf({ ...run, scenario: withoutUserActions(run, clients) ?? run.scenario }, figure);
  const servers = cards.filter(({ id }) => run.scenario.processes.includes(id));
  return [formNameOf(scene), ...new Set(servers.map(({ id, rows }) => lettersOf(id) + rows.length).sort())].join(' ');
}

/**
 * The gallery scenario `model` with the run's servers and options. If those do not change the scene's structure, it is
 * `model` itself, apart from the names.
 */
function adapted(model: Scenario, run: Subject, figure: string, isOrigin: boolean): Scenario | undefined {
  const { scenario, protocol } = run;
  const { processes, options, processOptions, initial } = scenario;
  const regular = regularClients(scenario);
  const needsSeat = takesClients(protocol) && !keptRoomsOf(protocol).some((room) => room.figure === figure);
  const usualClients = model.clients.length > 0 || !needsSeat ? model.clients : numbered('C', 1);
  const clients = regular.length > usualClients.length ? regular : usualClients;
  // Use the scenario's own names unless it comes from this gallery run, because users' names may be long.
  const names = namesOf(isOrigin ? model : scenario, [...processes, ...clients]);
  const { names: usualNames = {} } = model;
  const changed = { ...model, processes, clients, options, processOptions, initial, names };
  if (isSame(changed, { ...model, names: usualNames })) return model;
  // The model's lines may name processes, or need options, that the scenario lacks.
  for (const dropped of [{}, { faults: [], flaws: [] }, { faults: [], flaws: [], workload: [] }]) {
    const valid = normalScenario({ ...changed, ...dropped }, protocol);
    if (!valid.ok) continue;
    const [own, usual] = [valid.value, model].map((one) => structureOf(startOf({ scenario: one, protocol }, figure)));
    if (own !== usual) return valid.value;
    return isSame(names, usualNames) ? model : { ...model, names };
  }
  return undefined;
}

function structureOf({ scene, layout, cards }: Content): string {
  return JSON.stringify([formNameOf(scene), layout, cards.map(({ id, rows }) => [id, rows.length])]);
}

/** The scenario without anything that a user action can add, and with the clients that space is reserved for. */
function withClientSeats(run: Subject, figure: string): Scenario | undefined {
  const { scenario, protocol } = run;
  const regular = regularClients(scenario);
  const first = [...new Set([...scenario.clients, ...numbered('C', CLIENT_SEATS)])].slice(0, CLIENT_SEATS);
  const clients = takesClients(protocol) && regular.length < first.length ? first : regular;
  const seated = withoutUserActions(run, clients) ?? withoutUserActions(run);
  // Ignore custom names in a crowd, where a disc can grow later. Cards are too close together for that.
  return seated && startOf({ scenario: seated, protocol }, figure).scene.crowd ? without(seated, 'names') : seated;
}

function withoutUserActions({ scenario, protocol }: Subject, clients = scenario.clients): Scenario | undefined {
  const plain = without(without(without(asWritten(scenario), 'marks'), 'goal'), 'plot');
  const workload = plain.workload.filter(({ when }) => !('at' in when));
  const names = namesOf(scenario, [...scenario.processes, ...clients]);
  const valid = normalScenario({ ...plain, clients, names, workload, faults: [], flaws: [] }, protocol);
  return valid.ok ? valid.value : undefined;
}

/**
 * The clients up to the last one with a recurring request. User actions never add such a request, so these clients were
 * there from the start.
 */
function regularClients({ clients, workload }: Scenario): readonly ProcessId[] {
  const last = clients.findLastIndex((id) => workload.some(({ client, when }) => client === id && !('at' in when)));
  return clients.slice(0, last + 1);
}

function namesOf({ names = {} }: Scenario, ids: readonly ProcessId[]): Readonly<Record<ProcessId, string>> {
  return Object.fromEntries(Object.entries(names).filter(([id]) => ids.includes(id)));
}

function startOf({ scenario, protocol }: Subject, figure: string): Content {
  const run = advance(begin(scenario, protocol), 0);
  return contentOf(run, passingWorld(run, 0), figure);
}
