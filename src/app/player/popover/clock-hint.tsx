/** Says which clock a process reads, and offers the change of it that matters most. */

import { useMemo } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import { useDerived } from '../../../scheduling/derived.ts';
import { type ClockChange, withClockChange } from '../../../story/clocks/clock-change.ts';
import { nameOf } from '../../../story/names.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { currentEditTime, editAt } from '../../document/session/edit-at.ts';
import { useSession, useSimulation } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { answersTo } from '../background/answers-to.ts';
import { changeTitle } from '../offers/clock-offers.ts';
import styles from './target-popover.module.css';

const USES = {
  wall: strings.readsWallClock,
  stamps: strings.onlySendsWallClock,
  timers: strings.readsTimersOnly,
  none: strings.readsNoClock,
};

const adviceFor = answersTo('clock', 0);

export function ClockHint({ process }: { readonly process: ProcessId }) {
  const run = useSimulation();
  const scenario = useSession(({ simulation }) => sourceOf(simulation.scenario));
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edited run needs a new answer
  const advice = useDerived(useMemo(() => adviceFor({ process, at: currentEditTime() }), [process, scenario]));
  const { use, best } = advice ?? {};
  const apply = (change: ClockChange) => {
    editAt(change.fault.at, (before) => withClockChange(before, change), changeTitle(run, change), {
      deselects: 'process',
    });
    closePopover();
  };
  return (
    <div className={styles.advice} role="status">
      {use && <p>{USES[use](nameOf(run, process))}</p>}
      {(advice === undefined || advice.isSearching) && <p className={controls.hint}>{strings.tryingTheClock}</p>}
      {best && <Button onClick={() => apply(best)}>{changeTitle(run, best)}</Button>}
    </div>
  );
}
