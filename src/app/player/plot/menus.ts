/** The measures and settings that a run's plot offers, and a setting's values as one line. */

import * as strings from '#strings/plot.ts';
import { readWord } from '../../../core/scenario/text/words.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { namedQueries, readingsOf } from '../../../story/plot/metric.ts';
import { type Subject, settingNamed, settingsOf } from '../../../story/plot/settings.ts';
import { PROTOCOL, SCENARIO } from '../../../story/plot/variants.ts';

export interface MenuGroup {
  readonly title: string;
  readonly items: readonly { readonly id: string; readonly title: string }[];
  readonly isNumeric?: true;
}

export function measureMenu(run: Simulation): readonly MenuGroup[] {
  const { measure, beside } = run.scenario.plot ?? {};
  const readings = readingsOf(run).filter(
    ({ id, name, value, isMinor }, index, all) =>
      (value !== undefined && !isMinor && all.findIndex((one) => one.name === name && !one.isMinor) === index) ||
      id === measure ||
      id === beside,
  );
  const queries = [...namedQueries(run)].map(([id, title]) => ({ id, title }));
  const counts = queries.filter(({ id }) => id.startsWith('count '));
  return [
    { title: strings.howMuch, isNumeric: true, items: readings.map(({ id, name }) => ({ id, title: name })) },
    { title: strings.howOften, items: queries.filter((one) => !counts.includes(one)) },
    { title: strings.messagesByType, isNumeric: true, items: counts },
  ];
}

/** For the setting at `place` among the `varied` ones. It is listed under the name that it was given, and the others are left out. */
export function settingMenu(run: Subject, varied: readonly string[], place: number): readonly MenuGroup[] {
  const settings = settingsOf(run);
  const named = varied.map((name) => settingNamed(settings, name));
  const titles = {
    options: strings.options,
    system: strings.system,
    faults: strings.faults,
    rules: strings.rules,
    processes: strings.oneProcess,
  };
  const unknown = varied.filter((name, index) => !named[index] && name !== SCENARIO && name !== PROTOCOL);
  const others = [
    { id: '', title: place === 0 ? strings.onlySeed : strings.nothing },
    { id: SCENARIO, title: strings.scenario },
    { id: PROTOCOL, title: strings.protocol },
    ...unknown.map((id) => ({ id, title: id })),
  ];
  const groups = Object.entries(titles).map(([key, title]) => ({
    title,
    items: settings
      .filter(({ group }) => group === key)
      .map((one) => ({ id: varied[named.indexOf(one)] ?? one.name, title: one.title })),
  }));
  return [{ title: strings.wholeRun, items: others }, ...groups].map(({ title, items }) => ({
    title,
    items: items.filter(({ id }) => id === varied[place] || !varied.includes(id)),
  }));
}

export function printValues(values: readonly string[]): string {
  return values.map((value) => (/[,;"]/.test(value) ? JSON.stringify(value) : value)).join(', ');
}

/** Separated by commas or semicolons, or, if they are numbers, by blanks. A link may have commas of its own. */
export function readValues(text: string): readonly string[] {
  const parts = text.match(/\s*"(?:[^"\\]|\\.)*"|\s*[^\s,]*#v\d\S*[^\s,]|[^,;，]+/g) ?? [];
  return parts
    .map((part) => part.trim())
    .flatMap((part) => (/^\d/.test(part) && !/[<>=*+/]/.test(part) ? part.split(/(?<=[\ds%]) +(?=\d)/) : part || []))
    .map((part) => {
      const word = readWord(part);
      return word.ok ? word.value : part;
    });
}
