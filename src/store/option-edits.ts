/** Edits of options and flaws. */
import type { Options, OptionValue, ProcessId } from '../core/model/scenario.ts';
import type { Edit } from './edits.ts';

/** `fallback` is the option's default: a scenario holds only what differs. */
export function setOption(id: string, value: OptionValue, fallback: OptionValue): Edit {
  return (scenario) => ({ ...scenario, options: withOption(scenario.options, id, value, fallback) });
}

/** Sets one process's value of an option. A value equal to the common one is removed. */
export function setProcessOption(process: ProcessId, id: string, value: OptionValue, common: OptionValue): Edit {
  return (scenario) => {
    const own = withOption(scenario.processOptions[process] ?? {}, id, value, common);
    const { [process]: __, ...rest } = scenario.processOptions;
    return { ...scenario, processOptions: Object.keys(own).length === 0 ? rest : { ...rest, [process]: own } };
  };
}

export function toggleFlaw(flaw: string): Edit {
  return (scenario) => ({
    ...scenario,
    flaws: scenario.flaws.includes(flaw) ? scenario.flaws.filter((other) => other !== flaw) : [...scenario.flaws, flaw],
  });
}

function withOption(options: Options, id: string, value: OptionValue, fallback: OptionValue): Options {
  const { [id]: _, ...others } = options;
  return JSON.stringify(value) === JSON.stringify(fallback) ? others : { ...others, [id]: value };
}
