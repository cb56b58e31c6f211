/** The page for an imported log: its timeline, its event list, and a selector for the execution. */

import { useState } from 'react';
import * as strings from '#strings/log.ts';
import { entries, nextRole } from '#strings/plain-log.ts';
import { abridged } from '../../../core/base/words.ts';
import { logFacts, plainLogCaveats, plainLogFacts } from '../../../media/log/log-facts.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { Select } from '../../../views/ui/select.tsx';
import { useListener } from '../../../views/ui/use-listener.ts';
import { Button } from '../../base/controls/button.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { openDialog } from '../../document/session/ui.ts';
import { Header } from '../layout/header.tsx';
import { LogEvents, LogTimeline } from './clocked-log.tsx';
import { logStore, plainStore, showWholeLog, useLog, usePlainLog, zoomLog } from './current-log.ts';
import { DiagramOffer } from './diagram-offer.tsx';
import { onLogKey } from './log-keys.ts';
import styles from './log-page.module.css';
import { PlainLanes, PlainLines } from './plain-log.tsx';

const SavePicture = lazy(async () => (await import('./save-picture.tsx')).SavePicture);

export function LogPage() {
  const shown = usePlainLog((view) => view.shown);
  const name = useName();
  useListener('keydown', onLogKey);
  return (
    <>
      <LogHeader />
      {name !== undefined ? (
        <main className={classes(styles.page, shown && styles.plain)}>
          <Facts />
          <div className={`${controls.card} ${styles.card}`}>
            <FailureBoundary what={strings.timeline}>
              {shown ? <PlainLanes shown={shown} /> : <LogTimeline />}
            </FailureBoundary>
          </div>
          <div className={`${controls.card} ${styles.card} ${styles.events}`}>
            <FailureBoundary what={strings.events}>
              {shown ? <PlainLines shown={shown} /> : <LogEvents />}
            </FailureBoundary>
          </div>
        </main>
      ) : (
        <main className={styles.none}>
          <p>{strings.noLogIsOpenLogs}</p>
        </main>
      )}
    </>
  );
}

function useName(): string | undefined {
  const plain = usePlainLog(({ name }) => name);
  return useLog(({ open }) => open?.name) ?? plain;
}

function LogHeader() {
  const name = useName();
  return (
    <Header
      title={
        <>
          {' '}
          <h1 className={`${controls.line} ${styles.name}`} title={name}>
            {name ?? strings.log}
          </h1>
        </>
      }
    >
      <Button onClick={() => openDialog('import')}>{strings.importALog}</Button>
    </Header>
  );
}

function Executions() {
  const plain = usePlainLog(({ shown }) => shown.log);
  const plainIndex = usePlainLog((view) => view.index);
  const executions = useLog(({ open }) => open?.log.executions) ?? plain?.executions;
  const index = useLog(({ open }) => open?.view.index) ?? plainIndex;
  if (executions === undefined || executions.length < 2) return null;
  const choices = executions.map(({ label, length }, id) => ({
    id,
    title: plain ? `${id + 1}. ${abridged(label)} (${entries(length)})` : `${label} (${strings.countEvents(length)})`,
  }));
  return (
    <Select
      aria-label={strings.execution}
      className={styles.executions}
      value={index}
      choices={choices}
      onChoose={(plain ? plainStore : logStore).show}
    />
  );
}

function Facts() {
  const log = useLog(({ open }) => open?.log);
  const execution = useLog(({ open }) => open?.view.execution);
  const shown = usePlainLog((view) => view.shown);
  const facts = shown ? plainLogFacts(shown) : log && execution && logFacts(log, execution);
  return (
    <div className={styles.facts}>
      <Executions />
      <p>
        <span data-testid="log-facts">{facts?.join(' · ')}</span>
        {shown && ` · ${plainLogCaveats(shown)}`}
      </p>
      <DiagramOffer />
      <div className={styles.tools}>
        {shown?.execution.roles.some(({ isHearsay }) => !isHearsay) && (
          <Button onClick={() => plainStore.step('roles', 1)}>{nextRole}</Button>
        )}
        <Button onClick={() => zoomLog(1 / 0.6)}>{strings.zoomOut}</Button>
        <Button onClick={() => zoomLog(0.6)}>{strings.zoomIn}</Button>
        <Button onClick={showWholeLog}>{strings.wholeLog}</Button>
        <PictureButton />
      </div>
    </div>
  );
}

function PictureButton() {
  const name = useName();
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{strings.savePicture}</Button>
      {isOpen && (
        <FailureBoundary what={strings.savePicture} onFail={close}>
          <SavePicture title={name ?? strings.log} onClose={close} />
        </FailureBoundary>
      )}
    </>
  );
}
