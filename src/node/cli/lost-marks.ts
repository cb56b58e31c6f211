import type { Simulation } from '../../core/sim/engine/handle.ts';
import { lostMarks } from '../../story/marks/placed-marks.ts';
import { warn } from './stderr.ts';
export function warnOfLostMarks(run: Simulation): void {
  for (const { kind, at, on } of lostMarks(run))
    warn({
      path: '',
      message: `mark ${kind} at "${at}"${on ? ` on "${on}"` : ''} is left out: this run lacks its event or process`,
    });
}
