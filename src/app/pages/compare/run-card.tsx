/** A compared run's picture, under its title, its outcome, and a link to the workbench. */

import { ChevronDown, ExternalLink } from 'lucide-react';
import { type MouseEvent, type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import { inTheEnd } from '#strings/inspector.ts';
import { encodeLink, fitsInLink } from '../../../core/scenario/link/link.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import type { SideBySideStore, SideName } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import { findOutcome } from '../../../story/outcome/outcome.ts';
import { runTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { Button } from '../../base/controls/button.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { Modal } from '../../base/controls/modal.tsx';
import { openRun } from '../../document/navigation/open-run.ts';
import outcomeStyles from '../../player/map/outcome.module.css';
import { addressOf, RUN_NAMES } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';

const RunChoice = lazy(async () => (await import('../../tools/compare/run-choice.tsx')).RunChoice);

interface RunCardProps {
  readonly store: SideBySideStore;
  readonly side: SideName;
  readonly children: ReactNode;
}

export function RunCard({ store, side, children }: RunCardProps) {
  const scenario = useStore(store, (state) => state[side].scenario);
  const protocol = useStore(store, (state) => state[side].protocol);
  const link = useMemo(() => encodeLink(scenario, protocol), [scenario, protocol]);
  const [isChoosing, setChoosing] = useState(false);
  const choose = (chosen: string) => {
    setChoosing(false);
    location.assign(addressOf(store, { [side]: chosen }));
  };
  const openLong = (event: MouseEvent) => {
    if (fitsInLink(link)) return;
    event.preventDefault();
    openRun({ scenario, protocol });
  };
  const namesProtocol = useStore(store, ({ left, right }) => left.protocol.id !== right.protocol.id);
  return (
    <section
      className={`${controls.card} ${styles.run}`}
      aria-label={strings.theRun(RUN_NAMES[side], runTitle(scenario, protocol))}
    >
      <div className={styles.runHead}>
        <span className={styles.mark} data-side={side} aria-hidden="true" />
        <Button className={styles.picker} title={strings.chooseAnother} onClick={() => setChoosing(true)}>
          <span>
            {namesProtocol && scenario.title && `${protocol.title}: `}
            {runTitle(scenario, protocol)}
          </span>
          <ChevronDown size={14} aria-hidden="true" />
        </Button>
        <a className={controls.link} href={link} onClick={openLong}>
          {strings.openInTheWorkbench}
          <ExternalLink size={13} aria-hidden="true" />
        </a>
        {isChoosing && (
          <Modal title={strings.chooseAnother} onClose={() => setChoosing(false)}>
            <RunChoice run={store.getState()[side === 'left' ? 'right' : 'left']} onChoose={choose} />
          </Modal>
        )}
      </div>
      <FailureBoundary what={strings.run(RUN_NAMES[side])}>{children}</FailureBoundary>
      <Ending store={store} side={side} />
    </section>
  );
}

function Ending({ store, side }: Omit<RunCardProps, 'children'>) {
  const run = useStore(store, (state) => state[side]);
  const outcome = useTask([run], findOutcome, { priority: 'low' }).value;
  return (
    <p className={`${outcomeStyles.ending} ${styles.ending}`} data-result={outcome?.result}>
      {outcome && (
        <>
          <strong>{inTheEnd}</strong> {withNames(run, outcome.text)}
        </>
      )}
    </p>
  );
}
