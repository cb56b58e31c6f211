/** The part of a protocol that `verify` reads. */
import type { Result } from '../../base/result.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { CodeInAnyOrder } from './any-order.ts';

export interface ProtocolVerification {
  /**
   * `verify` has no clocks. Returns a note on the behaviour this omits (empty if none), or why the protocol needs time.
   */
  withoutTime?(
    scenario: Pick<Scenario, 'options' | 'processOptions' | 'processes' | 'workload'>,
  ): Result<string, string>;
  /** For processes written in user code: how `verify` runs them. */
  readonly anyOrder?: CodeInAnyOrder;
  /** The processes that differ only by name, for symmetry reduction. State must keep sets of them in scenario order. */
  interchangeable?(processes: readonly ProcessId[]): readonly ProcessId[];
}
