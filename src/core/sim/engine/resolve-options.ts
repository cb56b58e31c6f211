/** Resolves option values from defaults and scenario settings. */

import { keptIn, memoize } from '../../base/memoize.ts';
import type { Options, OptionValue, ProcessId, Scenario } from '../../model/scenario.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { OptionDefinition } from '../protocol/options.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';

type Protocol = Pick<ProtocolRuntime, 'options'>;
type Values = Pick<Scenario, 'options' | 'processOptions'>;
type Cast = Pick<Scenario, 'processes' | 'clients'>;

/** The value of every option of `protocol`. With `process`, includes its overrides of the options that it uses. */
export function resolveOptions(protocol: Protocol, scenario: Values & Cast, process = ''): Options {
  const { processes, clients } = scenario;
  const isUser = ({ usedBy }: OptionDefinition) =>
    usedBy?.({ processes, clients, options: resolveOptions(protocol, scenario) }).includes(process) ?? true;
  const values: Record<string, OptionValue> = {};
  for (const option of protocol.options) {
    const own = scenario.processOptions[process]?.[option.id];
    values[option.id] = own !== undefined && isUser(option) ? own : inheritedValue(option, protocol, scenario, process);
  }
  return values;
}

/**
 * An option's value for a process that does not override it. With `scalesWith`, it is scaled by the process's override
 * of that other option.
 */
export function inheritedValue(
  option: OptionDefinition,
  protocol: Protocol,
  scenario: Values,
  process = '',
): OptionValue {
  const common = scenario.options[option.id] ?? option.fallback;
  const own = option.scalesWith && scenario.processOptions[process]?.[option.scalesWith];
  const base = own && protocol.options.find(({ id }) => id === option.scalesWith);
  if (!base || option.kind !== 'duration') return common;
  const scaled = Math.round((Number(common) * Number(own)) / Number(inheritedValue(base, protocol, scenario)));
  return Math.min(option.max, Math.max(option.min, scaled));
}

/** Empty if no process has options of its own. */
export const optionsByProcess = memoize(
  (protocol: Protocol, scenario: Values & Cast): Readonly<Record<ProcessId, Options>> => {
    const everyone =
      Object.keys(scenario.processOptions).length === 0 ? [] : [...scenario.processes, ...scenario.clients];
    return Object.fromEntries(everyone.map((process) => [process, resolveOptions(protocol, scenario, process)]));
  },
  (protocol, scenario) => [scenario, protocol],
);

/** The `option` and `optionValues` functions through which claims read a scenario's options. */
export function optionReaders(protocol: Protocol, scenario: Values & Cast): Pick<LiveWorld, 'option' | 'optionValues'> {
  const { processes, clients } = scenario;
  const options = resolveOptions(protocol, scenario);
  const ofProcess = optionsByProcess(protocol, scenario);
  // A claim asks only for its protocol's options, and each of those has a value.
  const option = (id: string, process = '') => (ofProcess[process] ?? options)[id] as OptionValue;
  const values = new Map<string, readonly OptionValue[]>();
  const valuesOf = (id: string) => {
    const users = protocol.options.find((one) => one.id === id)?.usedBy?.({ processes, clients, options }) ?? processes;
    return users.length === 0 ? [option(id)] : users.map((process) => option(id, process));
  };
  return { option, optionValues: (id) => keptIn(values, id, valuesOf) };
}
