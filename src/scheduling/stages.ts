/** Work that delivers its result in stages, of which the later ones may be less urgent. */

import { type Priority, type ScheduleOptions, schedule } from './scheduler.ts';

/** `onStage` returns the priority of what follows. */
export async function scheduleStages<Stage>(
  start: (deliver: (stage: Stage) => void) => Generator<unknown, unknown>,
  onStage: (stage: Stage) => Priority,
  options: Required<ScheduleOptions>,
): Promise<void> {
  let { priority } = options;
  const work = start((stage) => {
    priority = onStage(stage);
  });
  /** True: the work has ended. */
  function* atPriority(current: Priority): Generator<undefined, boolean> {
    while (!work.next().done) {
      if (priority !== current) return false;
      yield;
    }
    return true;
  }
  while (!(await schedule(atPriority(priority), { ...options, priority })));
}
