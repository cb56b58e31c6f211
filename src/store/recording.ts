/** A run that the kernel can replay but not recompute, such as a tape. It has no link, and its owner takes the edits. */
import type { Result } from '../core/base/result.ts';
import type { Fault, Scenario } from '../core/model/scenario.ts';
import type { Edit } from './edits.ts';

export interface Recording {
  /** Why it cannot be edited; undefined: its owner can record it again with other faults. */
  readonly readOnly: string | undefined;
  /** The edited scenario, which the fault track shows until its run is recorded. */
  readonly draft?: Scenario | undefined;
  edit(edit: Edit, settled: boolean): void;
  parseFault(line: string): Result<Fault, string>;
}
