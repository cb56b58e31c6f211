/** Steps that the exam questions of several topics have. */

import * as strings from '#strings/practice-exam.ts';
import type { ExamAction, HeldRun, ProcessId } from '../toolkit.ts';

export function restartAction(run: HeldRun, process: ProcessId, weight = 0.2): ExamAction {
  return {
    id: `restart ${process}`,
    title: strings.restart(process),
    by: process,
    weight,
    play() {
      run.move({ kind: 'crash', process });
      run.move({ kind: 'restart', process });
      return strings.crashesAndRestarts(process);
    },
  };
}
