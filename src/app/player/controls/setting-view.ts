/** A setting as plain data for its row. */
import type { SliderRange } from '../../../core/sim/protocol/controls.ts';
import type { OptionDefinition } from '../../../core/sim/protocol/options.ts';
import type { Edit } from '../../../store/edits.ts';

export type ShownSetting = Choices | ShownSlider;

interface Shown {
  readonly title: string;
  readonly hint?: string;
  /** Why it has no effect in this run. */
  readonly obstacle?: string | undefined;
  /** A choice's index, or a slider's value. */
  readonly value: number;
  readonly set: (value: number) => Edit;
}

export interface Choices extends Shown {
  /** A switch has two choices, off and on. Each choice of `runs` is another run. */
  readonly kind: 'switch' | 'menu' | 'runs';
  /** `value` is −1 if none of them is in force. */
  readonly choices: readonly string[];
}

export interface ShownSlider extends Shown {
  readonly kind: 'slider';
  readonly range: SliderRange;
  readonly textOf: (value: number) => string;
  /** Processes have values of their own, until the slider is moved. */
  readonly varies?: boolean;
  /** The option that it sets for all processes. */
  readonly option?: OptionDefinition;
}
