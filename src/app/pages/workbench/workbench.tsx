/** The workbench: the page of a run that is opened by its own address. */

import type { ReactNode } from 'react';
import * as strings from '#strings/shell.ts';
import { CUSTOM } from '../../../core/scenario/text/code.ts';
import { shownTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { useOpen } from '../../document/open/open.ts';
import { topicAddress } from '../../document/open/trail.ts';
import { useSession } from '../../document/session/session.ts';
import { AboutRun } from '../../tools/column/about-run.tsx';
import { Breadcrumbs } from '../layout/breadcrumbs.tsx';
import styles from '../layout/header.module.css';
import { RunHeader, RunTitle } from '../layout/run-header.tsx';
import { RunScreen } from '../layout/run-screen.tsx';

interface WorkbenchProps {
  /** Between the header and the player. */
  readonly bar: ReactNode;
  /** At the top of the column. */
  readonly note: ReactNode;
}

export function Workbench({ bar, note }: WorkbenchProps) {
  return (
    <RunScreen
      header={
        <>
          <WorkbenchHeader />
          {bar}
        </>
      }
      about={
        <>
          {note}
          <AboutRun />
        </>
      }
    />
  );
}

function WorkbenchHeader() {
  const protocol = useSession((state) => state.simulation.protocol);
  const origin = useOpen((state) => state.origin);
  const title = useSession(({ simulation }) => shownTitle(simulation.scenario, simulation.protocol));
  const topic =
    protocol.id === CUSTOM ? { title: protocol.title } : { title: protocol.title, address: topicAddress(protocol.id) };
  return (
    <RunHeader>
      <h1 className={`${controls.unseen} ${styles.heading}`}>{strings.titleOf(title || protocol.title)}</h1>
      <Breadcrumbs crumbs={origin === undefined ? [topic] : [origin, topic]}>
        <RunTitle />
      </Breadcrumbs>
    </RunHeader>
  );
}
