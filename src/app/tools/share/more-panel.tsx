/** The run as data for other tools, and the hash of its trace. */

import { useState } from 'react';
import * as strings from '#strings/export.ts';
import { hashSteps } from '../../../core/sim/trace-json.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { copyFile, DATA_FILES, saveFile } from './data-files.ts';
import styles from './share.module.css';
import { saveShivizLog } from './shiviz-export.ts';
import { useWholeRun } from './use-whole-run.ts';
import { Cancelled, WritingProgress } from './whole-run.tsx';

export function MorePanel() {
  return (
    <div className={styles.panel}>
      {DATA_FILES.map((file) => (
        <Line
          key={file.name}
          title={file.title}
          actions={[
            { text: strings.copy, label: strings.copyOf(file.title), run: () => copyFile(file) },
            { text: strings.save, label: strings.saveOf(file.title), run: () => saveFile(file) },
          ]}
        />
      ))}
      <Line
        title={strings.logForShiviz}
        actions={[{ text: strings.save, label: strings.saveOf(strings.logForShiviz), run: saveShivizLog }]}
      />
      <WritingProgress />
      <p className={styles.line}>
        <span>{strings.hashOfTheTrace}</span>
        <TraceDigest />
      </p>
      <p className={controls.hint}>{strings.allFilesAreMade}</p>
    </div>
  );
}

interface Action {
  readonly text: string;
  readonly label: string;
  readonly run: () => Promise<void>;
}

/** One file with its buttons. A failure is reported below it. */
function Line({ title, actions }: { readonly title: string; readonly actions: readonly Action[] }) {
  const [problem, setProblem] = useState<string>();
  const attempt = (run: Action['run']) => {
    setProblem(undefined);
    run().catch((error: unknown) => {
      if (!(error instanceof Cancelled)) setProblem(error instanceof Error ? error.message : String(error));
    });
  };
  return (
    <div>
      <div className={styles.line}>
        <span>{title}</span>
        {actions.map(({ text, label, run }) => (
          <Button key={label} aria-label={label} onClick={() => attempt(run)}>
            {text}
          </Button>
        ))}
      </div>
      <Alert ref={bringIntoView}>{problem}</Alert>
    </div>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** The hash of the whole run. It appears when it has been computed. */
export function TraceDigest() {
  const run = useWholeRun();
  return (
    <span className={controls.value} data-testid="hash">
      {useTask(run && [run.trace], hashSteps, { priority: 'low' }).value ?? strings.computing}
    </span>
  );
}
