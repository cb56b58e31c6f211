/** Merges an extension into a chart. What it adds is marked, so that a drawing can leave it out. */
import { assert } from '../../base/assert.ts';
import { own } from '../../base/own.ts';

interface StateParts {
  readonly always?: unknown;
  readonly after?: object;
  readonly on?: object;
}

interface ChartParts {
  readonly guards: object;
  readonly actions: object;
  readonly states?: Readonly<Record<string, StateParts>>;
}

export interface ChartExtension extends ChartParts {
  readonly id: string;
}

export function extend<Chart extends ChartParts>(chart: Chart, extension: ChartExtension): Chart {
  const meta = { extension: extension.id };
  const states = Object.entries(extension.states ?? {}).map(([name, added]) => {
    const state: StateParts & { meta?: object } = own(chart.states ?? {}, name) ?? { meta };
    const always = prepend(added.always, state.always, meta);
    const [after, on] = [prependEach(added.after, state.after, meta), prependEach(added.on, state.on, meta)];
    return [name, { ...state, after, on, ...(always.length > 0 ? { always } : {}) }];
  });
  return {
    ...chart,
    guards: mergeRules(chart.guards, extension.guards),
    actions: mergeRules(chart.actions, extension.actions),
    states: { ...chart.states, ...Object.fromEntries(states) },
  };
}

function prependEach(added: object | undefined, existing: object | undefined, meta: object): object {
  const before = new Map(Object.entries(existing ?? {}));
  const merged = Object.entries(added ?? {}).map(([event, first]) => [event, prepend(first, before.get(event), meta)]);
  return { ...existing, ...Object.fromEntries(merged) };
}

/** Each is one transition, a list of them, or undefined. */
function prepend(added: unknown, existing: unknown, meta: object): readonly unknown[] {
  const marked = [added ?? []].flat().map((one) => ({ ...(typeof one === 'string' ? { target: one } : one), meta }));
  return [...marked, ...[existing ?? []].flat()];
}

function mergeRules(existing: object, added: object): object {
  const before = new Map(Object.entries(existing));
  for (const [name, rule] of Object.entries(added))
    assert((before.get(name) ?? rule) === rule, `two different rules are called ${name}`);
  return { ...existing, ...added };
}
