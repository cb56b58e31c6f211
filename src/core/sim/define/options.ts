/** Declares a protocol's options. The types of their values are inferred from the declarations. */

import { own } from '../../base/own.ts';
import type { Options, OptionValue, ProcessId, Range, Scenario } from '../../model/scenario.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import type { OptionDefinition, TextOption } from '../protocol/options.ts';

/** A millisecond in µs, the unit of all durations. */
export const MS = 1000;

type Common = Pick<
  OptionDefinition,
  'title' | 'hint' | 'dial' | 'usedBy' | 'scalesWith' | 'ceiling' | 'needs' | 'unit'
> & {
  readonly perProcess?: boolean;
};
type Bounds = { readonly min?: number; readonly max?: number };

/** The kind is inferred from the fallback. A number is a duration unless `kind` is `integer`. */
export type OptionSpec = Common &
  (
    | ({ readonly kind?: 'duration'; readonly fallback: number } & Bounds)
    | ({ readonly kind?: 'durations'; readonly fallback: Range } & Bounds)
    | { readonly kind: 'integer'; readonly fallback: number; readonly min: number; readonly max: number }
    | TextOption
    | { readonly kind?: 'boolean'; readonly fallback: boolean }
    | { readonly kind?: 'choice'; readonly fallback: string; readonly choices: readonly string[] }
  );

export type OptionSpecs = Readonly<Record<string, OptionSpec>>;

type ValueOf<Spec extends OptionSpec> = Spec['fallback'] extends number
  ? number
  : Spec['fallback'] extends Range
    ? Range
    : Spec['fallback'] extends boolean
      ? boolean
      : Spec extends { readonly choices: readonly (infer Choice)[] }
        ? Choice
        : string;

/** The option values that a process receives. */
export type OptionsOf<Specs extends OptionSpecs> = { readonly [Id in keyof Specs]: ValueOf<Specs[Id]> };

/** Durations are in µs. Their default bounds are 1 ms and 60 s. */
export function defineOptions<const Specs extends OptionSpecs>(specs: Specs): Specs {
  return specs;
}

/** The options that `retryingClient` needs. */
export const CLIENT_OPTIONS = defineOptions({
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for an answer before it asks again.',
    fallback: 250 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  maxTries: {
    kind: 'integer',
    title: 'Tries',
    hint: 'How often a client asks before it gives up and the outcome stays unknown.',
    fallback: 20,
    min: 1,
    max: 1000,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
});

const KINDS: Readonly<Record<string, OptionDefinition['kind']>> = {
  number: 'duration',
  object: 'durations',
  boolean: 'boolean',
  string: 'choice',
};
const DEFAULT_BOUNDS: Bounds = { min: MS, max: 60_000 * MS };

export function optionDefinitions(specs: OptionSpecs): readonly OptionDefinition[] {
  return Object.entries(specs).map(([id, spec]) => {
    // `OptionSpec` pairs kinds and fallbacks as `KINDS` does.
    const common = { id, perProcess: false, kind: own(KINDS, typeof spec.fallback), ...spec } as OptionDefinition;
    return common.kind === 'duration' || common.kind === 'durations' ? { ...DEFAULT_BOUNDS, ...common } : common;
  });
}

export function defaultsOf<const Specs extends OptionSpecs>(specs: Specs): OptionsOf<Specs> {
  // A fallback has the type of its option's values.
  return Object.fromEntries(Object.entries(specs).map(([id, { fallback }]) => [id, fallback])) as OptionsOf<Specs>;
}

/** The options that a scenario sets for a process, run-wide or for it alone. Defaults are left out. */
export function optionsGiven(scenario: Pick<Scenario, 'options' | 'processOptions'>, process: ProcessId): Options {
  return { ...scenario.options, ...scenario.processOptions[process] };
}

/** Narrows the value of a `durations` option, as returned by `LiveWorld.option`. */
export function rangeOf(value: OptionValue): Range {
  return typeof value === 'object' ? value : [Number(value), Number(value)];
}

/** The largest value of a numeric option among the processes that use it. Of a range, the upper end counts. */
export function highestOf(world: Pick<LiveWorld, 'optionValues'>, id: string): number {
  return Math.max(...world.optionValues(id).map((value) => rangeOf(value)[1]));
}

/** The smallest such value. Of a range, the lower end counts. */
export function lowestOf(world: Pick<LiveWorld, 'optionValues'>, id: string): number {
  return Math.min(...world.optionValues(id).map((value) => rangeOf(value)[0]));
}
