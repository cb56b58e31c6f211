/** A fault of a clock, with the setting that it needs to matter. */

import type { Micros, Scenario } from '../../core/model/scenario.ts';
import type { ClockFault } from '../../core/sim/protocol/tolerance.ts';

export type { ClockFault };

/** A flaw or an option that makes a process read its wall clock, or a model that allows the fault. */
export interface Setting {
  readonly title: string;
  readonly change: Partial<Pick<Scenario, 'flaws' | 'options' | 'model'>>;
}

export interface ClockChange {
  readonly fault: ClockFault;
  readonly setting?: Setting | undefined;
}

/** A round length of up to a tenth of the run. */
export function usualJump({ duration }: Scenario): Micros {
  const most = Math.max(1000, Math.floor(duration / 10));
  const unit = 10 ** (String(most).length - 1);
  return unit * ([5, 2].find((factor) => factor * unit <= most) ?? 1);
}

export function withClockChange(scenario: Scenario, { fault, setting }: ClockChange): Scenario {
  return { ...scenario, ...setting?.change, faults: [...scenario.faults, fault] };
}
