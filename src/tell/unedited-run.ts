/**
 * The page lays a scene out for its unedited run: a run that no added fault or request changes. So edits move no process,
 * and a link gives the same places.
 */

import { least } from 'd3';
import { isSame } from '../core/base/is-same.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { ProcessId, Scenario } from '../core/model/scenario.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { hasSameText } from '../core/scenario/same-text.ts';
import { PROGRAM_PROTOCOL } from '../core/scenario/text/code.ts';
import { asWritten } from '../core/sim/as-written.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import { advance, begin, passingWorld, rewind } from '../core/sim/engine/simulation.ts';
import { without } from '../core/sim/staging/lines.ts';
import { formNameOf } from '../draw/scene/form-name.ts';
import { type Content, contentOf } from '../draw/scene/input/content.ts';
import { type SpaceNeeds, withEqualCards } from '../draw/scene/needs/space-needs.ts';
import { startNeeds } from '../draw/scene/needs/start-needs.ts';
import type { FormOf } from '../draw/scene/picture.ts';
import { keepRun } from '../story/extra-run.ts';
import { galleryScenario, originOf } from '../story/origin.ts';
import { cachedNeeds, measureWith, runToMeasure } from './measure-scene.ts';

type Subject = Pick<Simulation, 'scenario' | 'protocol'>;

/** More new clients than this find no free places, so the scene is laid out for all of them. */
const MAX_NEW_CLIENTS = 2;
/** Without a gallery the unedited run has a fixed length, because an edit may lengthen the run. */
const DURATIONS = { code: 3_000_000, other: 1_000_000 };

/**
 * The gallery run that the scenario comes from, or else the most similar one, with the scenario's processes. Without
 * a gallery, and for a steady crowd that comes from none, it is the scenario without faults. undefined: a recorded
 * run, which cannot be edited.
 */
export function uneditedScenario(run: Subject, figure: string | undefined): Scenario | undefined {
  const { scenario, protocol } = run;
  if (protocol.id === PROGRAM_PROTOCOL) return undefined;
  const { processes, options, processOptions, initial } = scenario;
  const { gallery } = originOf(run);
  const crowd = gallery ? undefined : startOf(scenario, protocol, figure).scene.crowd;
  const isCrowd = crowd !== undefined;
  const model = modelOf(run, crowd?.steady === true);
  if (model === undefined) return undefined;
  // A seat for a client that may never come would leave a gap in the ring.
  const clients = clientsOf(scenario, model.clients, !isCrowd || scenario.code !== undefined);
  // Own scenarios come with long names. A disc can grow for one, but cards stand too close.
  const named = Object.entries(gallery || isCrowd ? {} : (scenario.names ?? {})).filter(([id]) =>
    [...processes, ...clients].includes(id),
  );
  const names = Object.fromEntries(named);
  const adapted = {
    ...model,
    ...(named.length > 0 && { names }),
    processes,
    clients,
    options,
    processOptions,
    initial,
  };
  if (isSame(adapted, model)) return model;
  // The model's lines may name processes, or need options, that the scenario lacks.
  for (const dropped of [{}, { faults: [], flaws: [], names }, { faults: [], flaws: [], names, workload: [] }]) {
    const valid = normalScenario({ ...adapted, ...dropped }, protocol);
    if (!valid.ok) continue;
    if (gallery === undefined) return valid.value;
    const [own, usual] = [valid.value, model].map((one) => structureOf(startOf(one, protocol, figure)));
    return own === usual ? model : valid.value;
  }
  return undefined;
}

function modelOf(run: Subject, isSteady: boolean): Scenario | undefined {
  const { scenario, protocol } = run;
  const plain = { ...without(without(asWritten(scenario), 'marks'), 'names'), faults: [] };
  // Only its requests tell what own code will hold.
  if (scenario.code !== undefined) return { ...plain, duration: DURATIONS.code };
  if (protocol.gallery.length === 0) return { ...plain, workload: [], duration: DURATIONS.other };
  // Single requests, a goal and a plot may name a client that gets no seat.
  if (isSteady)
    return {
      ...without(without(plain, 'goal'), 'plot'),
      workload: plain.workload.filter(({ when }) => !('at' in when)),
    };
  const { gallery } = originOf(run);
  const models = (gallery ? [gallery] : protocol.gallery).flatMap((one) => galleryScenario(one, protocol) ?? []);
  return least(models, (model) => differences(model, scenario));
}

/** Other processes count most. Clients do not count, since a request may add one. */
function differences(model: Scenario, scenario: Scenario): number {
  const options = Object.keys({ ...model.options, ...scenario.options });
  return (
    (isSame(model.processes, scenario.processes) ? 0 : 3) +
    (['model', 'processOptions', 'initial'] as const).filter((part) => !isSame(model[part], scenario[part])).length +
    options.filter((name) => !isSame(model.options[name], scenario.options[name])).length
  );
}

function clientsOf(
  { clients, workload }: Scenario,
  usual: readonly ProcessId[],
  seatsClients: boolean,
): readonly ProcessId[] {
  // No press adds a recurring request, so its client has been there from the start.
  const regular = clients.findLastIndex((id) => workload.some(({ client, when }) => client === id && !('at' in when)));
  const known = regular < usual.length && seatsClients ? usual : clients.slice(0, regular + 1);
  return clients.length > known.length + MAX_NEW_CLIENTS ? clients : known;
}

function startOf(scenario: Scenario, protocol: Subject['protocol'], figure: string | undefined): Content {
  const run = advance(begin(scenario, protocol), 0);
  return contentOf(run, passingWorld(run, 0), figure);
}

/** An option may give the scene another form, layout or rows. */
function structureOf({ scene, layout, cards }: Content): string {
  return JSON.stringify([formNameOf(scene), layout, cards.map(({ id, rows }) => [id, rows.length])]);
}

/** The needs of the unedited run. If that run has more than `maxEvents`, they are provisional. */
export function* measureUnedited(
  formOf: FormOf,
  run: Simulation,
  figure?: string,
  maxEvents = Infinity,
): Pieces<SpaceNeeds | undefined> {
  const unedited = uneditedScenario(run, figure);
  if (unedited === undefined) return undefined;
  const start = startOf(unedited, run.protocol, figure);
  if (start.scene.crowd?.steady) return startNeeds(formOf, start);
  const begun = hasSameText(unedited, run.scenario) ? run : keepRun(rewind(run, unedited)[0]);
  const uneditedRun = yield* runToMeasure(begun, maxEvents);
  if (uneditedRun.trace.length >= maxEvents && cachedNeeds(formOf, uneditedRun, figure) === undefined)
    return { ...startNeeds(formOf, start), isProvisional: true };
  const needs = yield* measureWith(formOf, uneditedRun, figure);
  const { gallery } = originOf(run);
  return gallery && unedited === galleryScenario(gallery, run.protocol) ? needs : withEqualCards(needs);
}
