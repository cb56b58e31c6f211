/** Buttons that make a file and save it, with progress and Cancel. Leaving the panel cancels too. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/media.ts';
import type { ReportProgress } from '../../../media/encode-film.ts';
import { nextTask } from '../../../scheduling/next-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { save } from '../../base/browser/download.ts';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import styles from './media.module.css';

export type MadeFile = readonly [file: Blob, extension: string, warning?: string];

export interface Download {
  readonly label: string;
  /** undefined: not ready yet. */
  readonly make: ((report: ReportProgress) => Promise<MadeFile>) | undefined;
}

type Job =
  | { readonly status: 'working'; readonly label: string; readonly percent: number }
  | { readonly status: 'idle'; readonly message: string; readonly problem?: string | undefined };

interface DownloadsProps {
  readonly title: string;
  readonly downloads: readonly Download[];
  /** Without it, the first download is the main one. */
  readonly mainButton?: ReactNode;
}

export function Downloads({ title, downloads, mainButton }: DownloadsProps) {
  const { job, start, cancel } = useJob(title);
  const running = job.status === 'working' ? job.label : undefined;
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
            onClick={({ detail }) => (isRunning ? detail !== 2 && cancel() : start(download))}
          >
            {isRunning ? strings.cancel : download.label}
          </Button>
        );
      })}
      {job.status === 'working' && <progress aria-label={strings.makingTheFile} max={100} value={job.percent} />}
      <span role="status" className={controls.hint}>
        {job.status === 'idle' && job.message}
      </span>
      {job.status === 'idle' && job.problem && <Alert>{job.problem}</Alert>}
    </div>
  );
}

function useJob(title: string): { job: Job; start: (download: Download) => Promise<void>; cancel: () => void } {
  const [job, setJob] = useState<Job>({ status: 'idle', message: '' });
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);
  const start = async ({ label, make }: Download) => {
    if (make === undefined) return;
    controller.current = new AbortController();
    const { signal } = controller.current;
    const report: ReportProgress = async (share) => {
      signal.throwIfAborted();
      setJob({ status: 'working', label, percent: Math.floor(100 * share) });
      await nextTask();
    };
    try {
      await report(0);
      const [file, extension, problem] = await make(report);
      signal.throwIfAborted();
      const name = `${fileName(title)}.${extension}`;
      save(name, file, file.type);
      setJob({ status: 'idle', message: strings.saved(name, Math.ceil(file.size / 1e5) / 10), problem });
    } catch (error) {
      if (!signal.aborted)
        setJob({
          status: 'idle',
          message: '',
          problem: strings.failed(error instanceof Error ? error.message : String(error)),
        });
    }
  };
  const cancel = () => {
    controller.current?.abort();
    setJob({ status: 'idle', message: strings.cancelled });
  };
  return { job, start, cancel };
}

export function fileName(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['run'];
  return [...words.join('-')].slice(0, 60).join('');
}
