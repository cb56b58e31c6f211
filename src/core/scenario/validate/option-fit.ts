/** Finds values that are within their bounds, but that this run would ignore or clip. */
import type { Problem } from '../../base/result.ts';
import { listed } from '../../base/sentences.ts';
import type { OptionValue, ProcessId, Scenario } from '../../model/scenario.ts';
import { type Need, needText } from '../../rules/listing.ts';
import { resolveOptions } from '../../sim/engine/resolve-options.ts';
import type { OptionDefinition } from '../../sim/protocol/options.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { CUSTOM } from '../text/code.ts';

export type Protocol = Pick<ProtocolDefinition, 'id' | 'options'>;
type Settings = Pick<Scenario, 'processes' | 'clients' | 'options' | 'processOptions'>;

export interface Warning extends Problem {
  /** The value does not fit the run. Releases accepted such values, so only `parseNewScenario` refuses it. */
  readonly isMisfit?: true;
  /** Another option has turned this one off. The page keeps such a value, so it is no mistake in a link. */
  readonly isOff?: true;
}

/** `settings` has the options as they were written, including those that equal their default. */
export function optionWarnings(settings: Settings, protocol: Protocol): readonly Warning[] {
  return protocol.options.flatMap((option) =>
    [undefined, ...Object.keys(settings.processOptions)].flatMap((process): readonly Warning[] => {
      const value = (process === undefined ? settings.options : settings.processOptions[process])?.[option.id];
      if (value === undefined) return [];
      const path = process === undefined ? `options.${option.id}` : `options.${process}.${option.id}`;
      const doubt = option.kind === 'text' ? option.warn?.(String(value)) : undefined;
      if (doubt !== undefined) return [{ path, message: doubt }];
      const ceiling = ceilingOf(option, settings.processes);
      if (Number(value) > ceiling) {
        const message = `can be at most ${ceiling} in this run, not ${value}: ${option.ceiling?.because}`;
        return [{ path, message, isMisfit: true }];
      }
      const users = usersOf(option, settings, protocol);
      if (process !== undefined && !users.includes(process)) {
        const others =
          users.length === 0 ? 'nor does any other process of this run' : `set it for one that does${listed(users)}`;
        return [{ path, message: `${process} does not use ${option.id}; ${others}`, isMisfit: true }];
      }
      const override = overrideOf(option, settings, protocol, process);
      if (override !== undefined) {
        const message = `is overridden by ${override.by}`;
        return value === override.value ? [] : [{ path, message, isOff: true }];
      }
      const need = value === option.fallback ? undefined : unmetNeed(option, settings, protocol, process);
      if (need === undefined) return [];
      if (option.needs?.refuses === undefined) return [{ path, message: `has no effect without ${need}`, isOff: true }];
      return value === option.needs.refuses
        ? [{ path, message: `can be ${value} only with ${need}`, isMisfit: true }]
        : [];
    }),
  );
}

/** While no message takes time, nothing ever waits in a queue. */
export function queueWarnings(
  { model, faults, plot }: Scenario,
  { hasOwnService }: ProtocolDefinition,
): readonly Warning[] {
  const isVaried = Object.keys(plot?.vary ?? {}).some((name) => /\bservice$/.test(name));
  if (model.service || isVaried || faults.some(({ kind }) => kind === 'slow')) return [];
  const message = 'has no effect without model service=… or a slow fault';
  const idle = hasOwnService ? ['queue'] : ['serviceTimes', 'queue'];
  return idle.filter((key) => key in model).map((key) => ({ path: `model.${key}`, message, isOff: true }));
}

/** The largest value that these processes allow; Infinity if it does not depend on them. */
export function ceilingOf({ ceiling }: OptionDefinition, processes: readonly ProcessId[]): number {
  return ceiling?.of(processes) ?? Number.POSITIVE_INFINITY;
}

/** The processes and clients that can have their own value of an option. */
export function usersOf(option: OptionDefinition, settings: Settings, protocol: Protocol): readonly ProcessId[] {
  const { processes, clients } = settings;
  if (!option.perProcess) return [];
  if (protocol.id === CUSTOM) return [...processes, ...clients];
  return option.usedBy?.({ processes, clients, options: resolveOptions(protocol, settings) }) ?? processes;
}

/** The setting that an option needs, such as `reads=lease`, unless `process` (by default, any process) has it. */
export function unmetNeed(
  { needs }: { readonly needs?: Need },
  settings: Settings,
  protocol: Protocol,
  process?: ProcessId,
): string | undefined {
  if (needs === undefined) return undefined;
  const owners = process === undefined ? [undefined, ...Object.keys(settings.processOptions)] : [process];
  const values = owners.map((owner) => resolveOptions(protocol, settings, owner)[needs.option]);
  const isMet =
    needs.values === 'positive'
      ? values.some((value) => Number(value) > 0)
      : needs.values.some((value) => values.includes(value));
  return isMet ? undefined : needText(needs);
}

/** The value that another setting forces on an option, and that setting. */
export function overrideOf(
  { needs }: OptionDefinition,
  settings: Settings,
  protocol: Protocol,
  process?: ProcessId,
): { readonly value: OptionValue; readonly by: string } | undefined {
  if (needs?.otherwise === undefined || unmetNeed({ needs }, settings, protocol, process) === undefined)
    return undefined;
  return { value: needs.otherwise, by: `${needs.option}=${resolveOptions(protocol, settings, process)[needs.option]}` };
}
