/** Says what the latest action waits for, with a button that takes it back. */
import { useMemo } from 'react';
import { remove } from '#strings/faults.ts';
import * as strings from '#strings/topic-controls.ts';
import { removeFault } from '../../../store/edits.ts';
import { session, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { titleOf } from '../offers/fault-title.ts';
import styles from './controls.module.css';
import { isWaitingAt, waitsOf } from './waiting.ts';

export function WaitingLine() {
  const run = useSimulation();
  const waits = useMemo(() => waitsOf(run), [run]);
  const wait = waits[useWithPlayhead(({ cursor }) => waits.findLastIndex((one) => isWaitingAt(one, cursor)))];
  const fault = wait && run.scenario.faults[wait.fault];
  if (!wait || !fault) return null;
  const cancel = () => {
    if (session.getState().selection?.kind === 'fault') session.select(undefined);
    session.edit(removeFault(wait.fault), remove(titleOf(run, fault)));
  };
  return (
    <p className={styles.selected} data-selected data-waiting>
      <span role="status">{wait.text}</span>
      <button type="button" onClick={cancel}>
        {strings.cancel}
      </button>
    </p>
  );
}
