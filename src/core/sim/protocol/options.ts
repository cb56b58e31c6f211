/** The options of a protocol. */

import type { Result } from '../../base/result.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { Need } from '../../rules/listing.ts';

/** Values of the kinds `duration` and `durations` (a range) are in µs. */
export type OptionDefinition = {
  readonly id: string;
  readonly title: string;
  /** One sentence on the option's effect. */
  readonly hint: string;
  /** Can be set for a single process. */
  readonly perProcess: boolean;
  /** Who reads a `perProcess` option. Defaults to every process and no client. */
  readonly usedBy?: (run: Pick<Scenario, 'processes' | 'clients' | 'options'>) => readonly ProcessId[];
  /** A duration that grows or shrinks for a process in proportion to its own value of this other duration. */
  readonly scalesWith?: string;
  /** An upper bound of an integer that depends on the processes. The protocol must still clip defaults and old links. */
  readonly ceiling?: { readonly of: (processes: readonly ProcessId[]) => number; readonly because: string };
  /** The option has an effect only while another one has one of these values. */
  readonly needs?: Need & {
    /** Without them the original rules act as with this value, whatever is set. */
    readonly otherwise?: boolean | number | string;
    /** Without them this value is an error, and the others are fine. */
    readonly refuses?: string;
  };
  /** What an integer counts. It may be typed with the number. */
  readonly unit?: Unit;
  /** Gives a numeric option a slider. Bounds and step are in the option's unit. */
  readonly dial?: { readonly from: number; readonly to: number; readonly step: number };
} & (
  | { readonly kind: 'duration'; readonly fallback: number; readonly min: number; readonly max: number }
  | {
      readonly kind: 'durations';
      readonly fallback: readonly [number, number];
      readonly min: number;
      readonly max: number;
    }
  | { readonly kind: 'integer'; readonly fallback: number; readonly min: number; readonly max: number }
  /** Unitless numbers, stored in thousandths. `80ms` is read as 80. */
  | { readonly kind: 'number'; readonly fallback: number; readonly min: number; readonly max: number }
  | {
      readonly kind: 'numbers';
      readonly fallback: readonly [number, number];
      readonly min: number;
      readonly max: number;
    }
  | { readonly kind: 'boolean'; readonly fallback: boolean }
  | TextOption
  | { readonly kind: 'choice'; readonly fallback: string; readonly choices: readonly string[] }
);

export type Unit = '%' | '$' | 'ppm' | 'bytes' | 'bytes/s';

export interface TextOption {
  readonly kind: 'text';
  readonly fallback: string;
  /** For a run-wide text with a syntax of its own: a scenario is refused if this fails. */
  parse?(text: string, processes: readonly ProcessId[]): Result<unknown, string>;
  /** Why a valid text may not mean what its writer meant. */
  warn?(text: string): string | undefined;
  /** A list with commas, so that blanks in it mean nothing. */
  readonly isList?: true;
}
