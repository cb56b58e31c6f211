/** Adjusts a scenario's options so that they fit it again. */

import type { Options, ProcessId, Scenario } from '../model/scenario.ts';
import { ceilingOf, type Protocol, usersOf } from './validate/option-fit.ts';

/** After the processes have changed: lowers values to their ceilings, and drops those that their process does not use. */
export function withFittingOptions(scenario: Scenario, protocol: Protocol): Scenario {
  // The values of a process that is gone stay, so that validation reports them.
  const everyone = [...scenario.processes, ...scenario.clients];
  const fitted = (values: Options, process?: ProcessId): Options =>
    Object.fromEntries(
      protocol.options.flatMap((option) => {
        const value = values[option.id];
        const isUsed =
          process === undefined || !everyone.includes(process) || usersOf(option, scenario, protocol).includes(process);
        if (value === undefined || !isUsed) return [];
        const ceiling = ceilingOf(option, scenario.processes);
        if (option.kind !== 'integer' || Number(value) <= ceiling) return [[option.id, value]];
        return ceiling < option.min || ceiling === option.fallback ? [] : [[option.id, ceiling]];
      }),
    );
  const own = Object.entries(scenario.processOptions)
    .map(([process, values]) => [process, fitted(values, process)] as const)
    .filter(([, values]) => Object.keys(values).length > 0);
  return { ...scenario, options: fitted(scenario.options), processOptions: Object.fromEntries(own) };
}
