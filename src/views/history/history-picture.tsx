/** Shows a history's lanes. A large history with a violation starts on an excerpt of the relevant operations. */
import { useState } from 'react';
import * as strings from '#strings/history.ts';
import type { Excerpt } from '../../draw/history/history-part.ts';
import controls from '../ui/controls.module.css';
import { HistoryLanes, type HistoryLanesProps } from './history-lanes.tsx';

interface HistoryPictureProps extends Omit<HistoryLanesProps, 'extent' | 'onSwitch'> {
  readonly excerpt: Excerpt | undefined;
  /** For a page: its first index and the history's length. `onSelect` gets an index into the full history. */
  readonly first?: number;
  readonly count?: number;
}

export function HistoryPicture({ excerpt, first = 0, count, onSelect, ...lanes }: HistoryPictureProps) {
  const [closed, setClosed] = useState<Excerpt>();
  const shown = closed === excerpt ? undefined : excerpt;
  const { length } = lanes.operations;
  const total = count ?? length;
  const extent = shown !== undefined ? 'excerpt' : total > length ? 'page' : 'whole';
  return (
    <>
      <HistoryLanes
        {...lanes}
        {...shown}
        extent={extent}
        onSwitch={excerpt && (() => setClosed(shown))}
        onSelect={(index) => onSelect?.(shown?.indices[index] ?? first + index)}
      />
      {shown !== undefined && <p className={controls.hint}>{strings.excerptShown(shown.indices.length, total)}</p>}
      {extent === 'page' && (
        <p className={controls.hint}>{strings.operationsShown(first + 1, first + length, total)}</p>
      )}
    </>
  );
}
