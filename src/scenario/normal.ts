/** The one form in which a scenario runs: the form that its text, its JSON and its link bring back. */
import { ok, type Result } from '../base/result.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario } from '../sim/scenario.ts';
import { parseJson } from './from-json.ts';
import { toJson } from './to-json.ts';

/** Those that are known to be in this form, and for which protocol. */
const normal = new WeakMap<Scenario, ProtocolDefinition>();

/** Whatever a control made of a scenario as its text will say it, rounded to µs and ppm; or what no text can say. */
export function normalScenario(scenario: Scenario, protocol: ProtocolDefinition): Result<Scenario> {
  if (normal.get(scenario) === protocol) return ok(scenario);
  const read = parseJson(toJson(scenario, protocol), (id) => (id === protocol.id ? protocol : undefined));
  if (read.ok) normal.set(read.value, protocol);
  return read;
}

/**
 * The same for an edit of `before`, which is in this form already. A workload that the edit left alone is not read again:
 * it may be long, and a hand may be dragging.
 */
export function normalEdit(before: Scenario, after: Scenario, protocol: ProtocolDefinition): Result<Scenario> {
  if (after.workload !== before.workload || after.clients !== before.clients) return normalScenario(after, protocol);
  const rest = normalScenario({ ...after, workload: [] }, protocol);
  if (!rest.ok) return rest;
  const { code, ...settings } = rest.value;
  // The very same lists: what is laid out by them stays.
  const { processes } = after.processes === before.processes ? before : settings;
  const value = { ...settings, processes, clients: before.clients, workload: before.workload };
  // Each request is a line above the code.
  return ok(code === undefined ? value : { ...value, code: { ...code, line: code.line + before.workload.length } });
}
