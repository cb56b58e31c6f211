/** Buttons that make a file and save it, with progress and Cancel. Leaving the panel cancels too. */

import type { ReactNode } from 'react';
import * as strings from '#strings/media.ts';
import type { ReportProgress } from '../../../media/encode-film.ts';
import { nextTask } from '../../../scheduling/next-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { fileName, save } from '../../base/browser/download.ts';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { useJob } from '../../base/workers/job.ts';
import styles from './media.module.css';

export type MadeFile = readonly [file: Blob, extension: string, warning?: string];

export interface Download {
  readonly label: string;
  /** undefined: not ready yet. */
  readonly make: ((report: ReportProgress) => Promise<MadeFile>) | undefined;
}

interface DownloadsProps {
  readonly title: string;
  readonly downloads: readonly Download[];
  /** Without it, the first download is the main one. */
  readonly mainButton?: ReactNode;
}

const NOT_BEGUN = { label: '', percent: 0, saved: '', warning: '' };

export function Downloads({ title, downloads, mainButton }: DownloadsProps) {
  const [{ status, error, label, percent, saved, warning }, job] = useJob(NOT_BEGUN);
  const running = status === 'running' ? label : undefined;
  const start = ({ label, make }: Download) =>
    make &&
    job.start(
      async (signal, report) => {
        const onProgress: ReportProgress = async (share) => {
          signal.throwIfAborted();
          report({ percent: Math.floor(100 * share) });
          await nextTask();
        };
        await onProgress(0);
        const [file, extension, warning = ''] = await make(onProgress);
        signal.throwIfAborted();
        const name = `${fileName(title)}.${extension}`;
        save(name, file, file.type);
        report({ saved: strings.saved(name, Math.ceil(file.size / 1e5) / 10), warning });
      },
      { label },
    );
  return (
    <div className={styles.actions}>
      {mainButton}
      {downloads.map((download, index) => {
        // The pressed button turns into Cancel, so it keeps the focus. The second click of a double click is ignored.
        const isRunning = running === download.label;
        return (
          <Button
            key={download.label}
            look={index === 0 && !mainButton && !isRunning ? 'primary' : undefined}
            disabled={!isRunning && (running !== undefined || download.make === undefined)}
            onClick={({ detail }) => (isRunning ? detail !== 2 && job.stop() : start(download))}
          >
            {isRunning ? strings.cancel : download.label}
          </Button>
        );
      })}
      {status === 'running' && <progress aria-label={strings.makingTheFile} max={100} value={percent} />}
      <span role="status" className={controls.hint}>
        {status === 'stopped' ? strings.cancelled : saved}
      </span>
      <Alert>{status === 'failed' ? strings.failed(error) : warning}</Alert>
    </div>
  );
}
