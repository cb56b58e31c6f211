/**
 * The line above the actions. It names the selected process, which the actions apply to, or says what the latest action
 * is waiting for. Its button clears the selection or cancels that action.
 */
import { useMemo } from 'react';
import { remove } from '#strings/faults.ts';
import * as strings from '#strings/topic-controls.ts';
import { removeFault } from '../../../store/edits.ts';
import { session, useSession, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { isWaitingAt, waitsOf } from '../controls/waiting.ts';
import { titleOf } from '../offers/fault-title.ts';
import styles from './tool-bar.module.css';

export function StatusLine() {
  const named = useNames();
  const process = useSession(({ selection }) => (selection?.kind === 'process' ? selection.process : undefined));
  const hasMenu = useUi(({ popover }) => popover !== undefined);
  if (process === undefined || hasMenu) return <WaitingLine />;
  return (
    <p className={styles.status} data-selected>
      <span>{strings.actsAt(named(process))}</span>{' '}
      <button type="button" onClick={() => session.select(undefined)}>
        {strings.deselect}
      </button>
    </p>
  );
}

function WaitingLine() {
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
    <p className={styles.status} data-waiting>
      <span role="status">{wait.text}</span>
      <button type="button" onClick={cancel}>
        {strings.cancel}
      </button>
    </p>
  );
}
