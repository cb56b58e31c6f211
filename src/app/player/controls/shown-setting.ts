/** A topic's setting as the page shows it: the value in force, the other values, and the edit for each. */

import * as strings from '#strings/topic-controls.ts';
import { present } from '../../../core/base/assert.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Fault, OptionValue, Scenario } from '../../../core/model/scenario.ts';
import { ceilingOf, overrideOf, unmetNeed } from '../../../core/scenario/validate/option-fit.ts';
import { inheritedValue } from '../../../core/sim/engine/resolve-options.ts';
import type { OptionSetting, Setting, SettingChoice } from '../../../core/sim/protocol/controls.ts';
import type { OptionDefinition } from '../../../core/sim/protocol/options.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Edit } from '../../../store/edits.ts';
import { setOption, setProcessOption } from '../../../store/option-edits.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import { optionText } from '../../../story/option-text.ts';
import { galleryScenario } from '../../../story/origin.ts';
import type { Choices, ShownSetting } from './setting-view.ts';
import { clockSlider, countSlider, networkSlider } from './sliders.ts';

/** undefined: the run does not have the process that the setting is about. */
export function shownSetting(run: Subject, setting: Setting): ShownSetting | undefined {
  const { processes, clients } = run.scenario;
  const process = 'process' in setting ? setting.process : undefined;
  if (process !== undefined && ![...processes, ...clients].includes(process)) return undefined;
  const shown = settingByKind(run, setting);
  // Hide a count slider that finds no process to count, as when the processes have custom ids.
  if ('count' in setting && shown.kind === 'slider' && shown.value === 0 && setting.range.from > 0) return undefined;
  return { ...shown, title: withNames(run, shown.title) };
}

function settingByKind(run: Subject, setting: Setting): ShownSetting {
  if ('option' in setting) return optionSetting(run, setting);
  if ('count' in setting) return countSlider(run, setting);
  if ('network' in setting) return networkSlider(run, setting);
  if ('clock' in setting) return clockSlider(run, setting);
  const { title } = setting;
  if ('choices' in setting) return { kind: 'menu', title, ...choicesSetting(run, setting.choices) };
  if ('flaw' in setting) {
    const hint = run.protocol.flaws.find(({ id }) => id === setting.flaw)?.rule ?? '';
    return {
      kind: 'switch',
      title,
      hint,
      ...choicesSetting(run, [{ title: strings.off, flaws: [setting.flaw] }, { title: strings.on }]),
    };
  }
  const paths = Object.keys(setting.runs);
  const scenarioOf = (path: string | undefined) => {
    const gallery = run.protocol.gallery.find((one) => one.path === path);
    return present(gallery && galleryScenario(gallery, run.protocol), `the run ${path}`);
  };
  const set = (index: number) => () => scenarioOf(paths[index]);
  return { kind: 'runs', title, choices: Object.values(setting.runs), value: paths.indexOf(setting.current), set };
}

function optionSetting({ protocol, scenario }: Subject, setting: OptionSetting): ShownSetting {
  const option = optionNamed(protocol, setting.option);
  const { process, title = option.title, labels, range = option.dial } = setting;
  const common = inheritedValue(option, protocol, scenario, process);
  const own = process === undefined ? undefined : scenario.processOptions[process]?.[option.id];
  const value = overrideOf(option, scenario, protocol, process)?.value ?? own ?? common;
  const varies = process === undefined && Object.values(scenario.processOptions).some((one) => option.id in one);
  const need = unmetNeed(option, scenario, protocol, process);
  const shown = { title, hint: option.hint, obstacle: need && strings.needs(need) };
  const setTo = (next: OptionValue) =>
    process === undefined ? setForAll(option, next) : setProcessOption(process, option.id, next, common);
  if (option.kind === 'boolean' && !varies)
    return {
      ...shown,
      kind: 'switch',
      choices: [strings.off, strings.on],
      value: Number(value),
      set: (index) => setTo(index === 1),
    };
  if (option.kind === 'boolean' || option.kind === 'choice') {
    const values =
      option.kind === 'boolean'
        ? [false, true]
        : [...new Set([...(labels ? Object.keys(labels) : option.choices), value])];
    const choices = values.map((one) => labels?.[String(one)] ?? optionText(option, one));
    const set = (index: number) => setTo(values[index] ?? value);
    return { ...shown, kind: 'menu', choices, value: varies ? -1 : values.indexOf(value), set };
  }
  const { from, to, step } = present(range, `a range for ${option.id}`);
  if (typeof value === 'object') {
    // The slider moves the shortest time, and the longest keeps its proportion.
    const [low, high] = value;
    const scaled = (one: number) => [one, low === 0 ? one : Math.round((high * one) / low)] as const;
    const textOf = (one: number) => optionText(option, scaled(one)).replace(/ (\S+)(–.* \1)$/, '$2');
    return {
      ...shown,
      kind: 'slider',
      value: low,
      range: { from, to, step },
      textOf,
      set: (one) => setTo(scaled(one)),
      varies,
    };
  }
  const ceiling = ceilingOf(option, scenario.processes);
  const unit = option.unit === undefined ? '' : ` ${option.unit}`;
  return {
    ...shown,
    kind: 'slider',
    value: Math.min(Number(value), ceiling),
    range: { from, to: Math.min(to, ceiling), step },
    textOf: (one) => labels?.[one] ?? optionText(option, one) + unit,
    set: setTo,
    varies,
    ...(process === undefined && !varies && { option }),
  };
}

function choicesSetting(
  { protocol, scenario }: Subject,
  choices: readonly SettingChoice[],
): Pick<Choices, 'choices' | 'value' | 'set'> {
  const allFlaws = choices.flatMap(({ flaws = [] }) => flaws);
  const choose =
    ({ options = {}, flaws = [], network, model, liars }: Partial<SettingChoice> = {}): Edit =>
    (before) => {
      const kept = before.flaws.filter((id) => flaws.includes(id) || !allFlaws.includes(id));
      return Object.entries(options).reduce<Scenario>(
        (edited, [id, value]) => setForAll(optionNamed(protocol, id), value)(edited),
        {
          ...before,
          flaws: [...new Set([...kept, ...flaws])],
          network: { ...before.network, ...network },
          model: { ...before.model, ...model },
          faults: liars ? withLiars(before.faults, liars) : before.faults,
        },
      );
    };
  const settingsOf = ({ options, processOptions, flaws, network, model, faults }: Scenario) => ({
    faults,
    options,
    processOptions,
    flaws,
    network,
    model,
  });
  return {
    choices: choices.map(({ title }) => title),
    value: choices.findIndex((choice) => isSame(settingsOf(choose(choice)(scenario)), settingsOf(scenario))),
    set: (index) => choose(choices[index]),
  };
}

/** Makes the `corrupt` faults match `liars`. A fault that already matches keeps its position in the list. */
function withLiars(faults: readonly Fault[], liars: Required<SettingChoice>['liars']): readonly Fault[] {
  const lies = Object.entries(liars).map(
    ([process, behaviour]): Fault => ({ kind: 'corrupt', at: 0, process, behaviour }),
  );
  const kept = faults.filter((fault) => fault.kind !== 'corrupt' || lies.some((lie) => isSame(lie, fault)));
  return [...kept, ...lies.filter((lie) => !kept.some((fault) => isSame(lie, fault)))];
}

/** Sets an option for all processes, and removes per-process values so that the shown value applies everywhere. */
function setForAll({ id, fallback }: OptionDefinition, value: OptionValue): Edit {
  return (scenario) =>
    Object.keys(scenario.processOptions).reduce(
      (edited, process) => setProcessOption(process, id, value, value)(edited),
      setOption(id, value, fallback)(scenario),
    );
}

function optionNamed({ options }: ProtocolDefinition, id: string): OptionDefinition {
  return present(
    options.find((one) => one.id === id),
    `the option ${id}`,
  );
}
