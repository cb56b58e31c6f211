/** What the gallery runs of some protocols write into their traces, and what the page says about them. */

import { present } from '../../src/core/base/assert.ts';
import { toJson } from '../../src/core/scenario/json/to-json.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { printTrace } from '../../src/core/sim/trace-json.ts';
import { load } from '../../src/protocols/loading.ts';
import { occasionAt } from '../../src/story/moments/decision-telling.ts';
import { moments } from '../../src/story/moments/moments.ts';

export { isEnglishOnly } from '../../src/strings/language.ts';
export { studentsQuestions } from './homework.ts';

const computed = new Map<string, ReturnType<typeof compute>>();

export function runsOf(id: string) {
  const runs = computed.get(id) ?? compute(id);
  computed.set(id, runs);
  return runs;
}

async function compute(id: string) {
  const protocol = present(await load(id), id);
  return protocol.gallery.map(({ path, text }) => {
    const parsed = parseText(text, () => protocol);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
    const simulation = runToEnd(parsed.value, protocol);
    return {
      path,
      text,
      reports: simulation.verdicts.map(({ message }) => message),
      isBroken: simulation.verdicts.some(({ holds }) => holds === false),
      events: Array.from({ length: Math.min(simulation.trace.length, EVENTS) }, (_, id) => simulation.trace.event(id)),
      trace: () => printTrace(simulation, toJson(parsed.value, protocol)),
      stops: () => moments(simulation).map(({ at }) => at),
      words: () => wordsOf(simulation),
    };
  });
}

/** Events of each run that are compared between languages. Printing every whole trace would take seconds. */
const EVENTS = 300;
/** Moments of a run at which its words are read. */
const MOMENTS = 8;
/** The parts of a scene that are drawn as words. */
const DRAWN = new Set(['name', 'role', 'label', 'text', 'note', 'value', 'caption']);

function wordsOf(simulation: Simulation): readonly string[] {
  const { protocol, scenario, trace } = simulation;
  // A finding without a translation is marked on the page.
  const words: unknown[] = simulation.verdicts.map(({ translation }) => translation);
  const seen = new Set<string>();
  for (let id = 0; id < Math.min(trace.length, 10 * EVENTS); id++) {
    const event = trace.event(id);
    if (event.kind === 'step') words.push(protocol.sentence(event));
    if (event.kind === 'send') words.push(protocol.caption(event.type, event.payload));
    // `tell` replays the run, so it is asked once for each sort of event on each process.
    const sort = [event.process, event.kind, Object(event).type, Object(event).name].join();
    const told = seen.has(sort) ? undefined : protocol.tell?.(occasionAt(simulation, id));
    words.push(told?.text.toString(), told?.title?.toString());
    seen.add(sort);
  }
  for (let moment = 1; moment <= MOMENTS; moment++) {
    const world = worldAt(simulation, Math.floor((scenario.duration * moment) / MOMENTS));
    for (const { snapshot } of world.processes) {
      const { badge, facts } = protocol.describe(snapshot);
      words.push(badge, ...facts.map(({ name }) => name));
    }
    JSON.stringify(protocol.scene?.(world, { scenario, trace: trace.prefix(world.events) }), (key, value) => {
      if (DRAWN.has(key)) words.push(value);
      return value;
    });
  }
  return [...new Set(words.filter((word) => typeof word === 'string'))];
}
