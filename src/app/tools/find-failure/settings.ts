/** A question for the search, and the scenario and targets that are built from it. */

import { aimedSpace, allowanceOf, isWhole, type Space } from '../../../analysis/explore/space.ts';
import { safetyClaimsOf, type Target, targetNamed, targetsOf } from '../../../analysis/explore/target.ts';
import type { Budget } from '../../../analysis/verify/actions.ts';
import { present } from '../../../core/base/assert.ts';
import type { Fault, Request, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { withFittingOptions } from '../../../core/scenario/fitting-options.ts';
import { plainScenario } from '../../../core/scenario/plain-scenario.ts';
import { CUSTOM } from '../../../core/scenario/text/code.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { namesOf } from '../../../core/scenario/validate/cast.ts';
import { withPlainWork } from '../../../core/sim/as-written.ts';
import { Requests } from '../../../core/sim/engine/requests.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { GOAL } from '../../../core/sim/goal/goal.ts';
import { promptNamed, promptsOf } from '../../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { setCast } from '../../../store/cast-edits.ts';
import type { QuestionKind } from '../../document/session/ui.ts';

/** Each operation multiplies the states. So a workload of more than `most` is cut to its `first` operations. */
const FEW_OPERATIONS = { failure: { most: 3, first: 1 }, goal: { most: 6, first: 2 } };
const MAX_OPERATIONS = 100;
/** The most of each kind in a budget. A long random run has more timeouts, but hardly needs them. */
export const MAX_BUDGET = 20;
const DEFAULT_SECONDS = 20;
const MS = 1_000;

export interface Question {
  readonly kind: QuestionKind;
  /** It has a title only if that is the question in words. */
  readonly scenario: Scenario;
  /** Without the goal. */
  readonly protocol: ProtocolDefinition;
  readonly settings: Settings;
}

export interface Settings extends Space {
  /** The id of a claim or situation. Empty: any safety claim. */
  readonly claim: string;
  readonly atEnd: boolean;
  readonly processes: number;
  readonly operations: number;
  readonly seconds: number;
  /** Only the complete search runs, with the budget below. */
  readonly isExact: boolean;
  readonly timeouts: number;
  readonly crashes: number;
  readonly duplicates: number;
  readonly losses: number;
}

export function defaultSettings(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  kind: Question['kind'] = 'failure',
): Settings {
  const count = operationsOf(scenario);
  const { most, first } = FEW_OPERATIONS[kind];
  return {
    ...aimedSpace(scenario, protocol),
    ...{ claim: kind === 'goal' ? GOAL : defaultClaim(scenario, protocol), atEnd: false, seconds: DEFAULT_SECONDS },
    ...{ isExact: false, timeouts: 2, crashes: 0, duplicates: 0, losses: 0 },
    processes: scenario.processes.length,
    operations: count > most ? first : count,
  };
}

/** Any safety claim, unless the scenario's flaws break only other claims. */
export function defaultClaim({ flaws }: Scenario, protocol: ProtocolDefinition): string {
  const breakable = protocol.flaws.flatMap(({ id, breaks }) => (flaws.includes(id) ? breaks : []));
  const safety = safetyClaimsOf(protocol);
  if (safety.some(({ id }) => breakable.includes(id))) return '';
  return breakable[0] ?? (safety.length > 0 ? '' : (targetsOf(protocol)[0]?.id ?? ''));
}

/** Whether two settings are equal apart from the time limit. */
export function isSameSearch(one: Settings, other: Settings): boolean {
  const keyOf = (settings: Settings) => JSON.stringify({ ...settings, seconds: 0 });
  return keyOf(one) === keyOf(other);
}

/** The ids of the `atEnd` claims of code. */
export function claimsAboutTheEnd({ monitors }: ProtocolDefinition): readonly string[] {
  return monitors.filter(({ type, untimed }) => type === 'liveness' && untimed !== undefined).map(({ id }) => id);
}

export function targetsIn({ kind, protocol, settings: { claim, atEnd } }: Question): readonly Omit<Target, 'title'>[] {
  if (kind === 'goal') return [{ kind: 'situation', id: GOAL }];
  const ids = claim !== '' ? [claim] : atEnd ? claimsAboutTheEnd(protocol) : [];
  return [...(claim === '' ? safetyClaimsOf(protocol) : []), ...ids.map((id) => targetNamed(protocol, id))];
}

/** The number of operations in the workload, up to `MAX_OPERATIONS`. */
export function operationsOf(scenario: Scenario): number {
  const requests = new Requests(withPlainWork(scenario));
  let count = 0;
  while (count < MAX_OPERATIONS && requests.get(count) !== undefined) count += 1;
  return count;
}

/** The most operations that the form allows. If clients can write, extra writes are generated. */
export function maxOperations(scenario: Scenario, protocol: ProtocolDefinition): number {
  const hasClient =
    scenario.clients.length > 0 ||
    (protocol.id !== CUSTOM && protocol.checkCast?.(scenario.processes, ['C1']) === undefined);
  return hasClient && protocol.operations.includes('write') ? MAX_OPERATIONS : operationsOf(scenario);
}

export function resized(base: Scenario, protocol: ProtocolDefinition, count: number): Scenario {
  if (count === base.processes.length) return base;
  return setCast({ processes: namesOf(count, protocol), clients: base.clients }, protocol)(base);
}

export function scenarioToSearch({ kind, scenario: asked, protocol, settings }: Question): Scenario {
  const base =
    kind === 'goal' ? withOnlyChosenFaults(withFirst(settings.operations, asked), protocol, settings) : asked;
  const { processes, operations } = settings;
  const given = operationsOf(base);
  const added = Math.max(operations - given, 0);
  const clients = added > 0 && base.clients.length === 0 ? ['C1'] : base.clients;
  // The added writes are spread over the time after the last request.
  const last = given === 0 ? 0 : (new Requests(withPlainWork(base)).get(given - 1)?.at ?? 0);
  const gap = Math.floor((base.duration - last) / (added + 1) / MS) * MS;
  const writes = Array.from(
    { length: added },
    (_, index): Request => ({
      client: clients[index % clients.length] ?? '',
      op: 'write',
      key: 'x',
      value: `v${index + 1}`,
      when: { at: last + gap * (index + 1) },
    }),
  );
  const scenario = {
    ...resized(base, protocol, processes),
    ...{ title: '', notes: '', clients, workload: [...base.workload, ...writes] },
  };
  return withFittingOptions(scenario, protocol);
}

/** The run with its whole workload, if only the default has cut that short. */
export function ownRunOf(question: Question): Scenario | undefined {
  const { kind, scenario, protocol, settings } = question;
  const { operations } = defaultSettings(scenario, protocol, kind);
  const isCut = kind === 'goal' && settings.operations === operations && operations < operationsOf(scenario);
  return isCut
    ? { ...scenarioToSearch(question), workload: resized(scenario, protocol, settings.processes).workload }
    : undefined;
}

function withFirst(operations: number, scenario: Scenario): Scenario {
  const requests = new Requests(withPlainWork(scenario));
  if (requests.get(operations) === undefined) return scenario;
  const workload = Array.from({ length: operations }, (_, index): Request => {
    const { at, ...request } = present(requests.get(index), 'request');
    return { ...request, when: { at } };
  });
  return { ...scenario, workload };
}

/** Random runs begin with the scenario's own faults, which must not bring back a kind that is switched off. */
function withOnlyChosenFaults(scenario: Scenario, protocol: ProtocolDefinition, settings: Settings): Scenario {
  if (settings.isExact || isWhole(settings, scenario, protocol)) return scenario;
  const { losses, duplicates } = allowanceOf(settings);
  const { network, code, processes } = scenario;
  // Some triggers ask for work, as "Send to S2" does.
  const isWork = (fault: Fault) => {
    if (fault.kind !== 'trigger') return false;
    const prompt = promptNamed(promptsOf(protocol, fault.process, processes), fault.timer);
    return code !== undefined || (prompt !== undefined && !prompt.isTimeout);
  };
  const isChosen = (fault: Fault) => settings.faults > 0 && settings.kinds.some((kind) => kind === fault.kind);
  return {
    ...scenario,
    faults: scenario.faults.filter((fault) => isWork(fault) || isChosen(fault)),
    network: { ...network, loss: losses ? network.loss : 0, duplicate: duplicates ? network.duplicate : 0 },
  };
}

/** The options that differ from their defaults, as in `R=1` or `S2 vote=no`. */
export function changedOptions(scenario: Scenario, protocol: ProtocolDefinition): string {
  const lines = printText(scenario, protocol).split('\n---')[0]?.split('\n') ?? [];
  return lines.flatMap((line) => /^set (.*)/.exec(line)?.[1] ?? []).join(', ');
}

/** The processes and operations of a found run, with the question's faults in place of the run's moves. */
export function scenarioToPlay({ scenario, protocol }: Question, found: Scenario): Scenario {
  const { title, faults, duration } = setCast(found, protocol)(scenario);
  return { ...found, title, faults, duration: Math.max(duration, found.duration) };
}

/** The timeouts and faults of the run up to `at`. */
export function budgetUsedBy({ trace, scenario }: Simulation, at: TrueTime): Budget {
  const kinds = Array.from({ length: trace.countAt(at) }, (_, id) => trace.kind(id));
  const count = (kind: (typeof kinds)[number]) => Math.min(kinds.filter((one) => one === kind).length, MAX_BUDGET);
  return {
    timeouts: count('timer'),
    crashes: count('crash'),
    // On other links, a message that stays in flight is as good as lost.
    losses: scenario.network.fifo ? count('lost') : 0,
    duplicates: Math.min(
      plainScenario({ scenario, trace }).faults.filter(({ kind }) => kind === 'duplicate').length,
      MAX_BUDGET,
    ),
  };
}
