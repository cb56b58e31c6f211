import { type Line, timesOf } from '../../../core/sim/staging/lines.ts';
import type { Target } from '../../../story/view/selection.ts';
import type { Anchor, Intents } from '../../intents.ts';
import { useStable } from '../../ui/use-stable.ts';
import type { TrackRequests } from './line-clips.ts';

export type ClipIntents = Pick<Intents, 'onSelect' | 'onOpen' | 'onChangeFault' | 'onRemoveFault'>;

export interface LineIntents {
  readonly onSelect: (index: number) => void;
  readonly onOpen: (index: number, anchor: Anchor) => void;
  readonly onChange: (index: number, line: Line, settled: boolean) => void;
  readonly onRemove: (index: number) => void;
}

/** The result keeps its identity, so that memoized clips do not re-render. */
export function useLineIntents(intents: ClipIntents, faults: number, requests: TrackRequests | undefined): LineIntents {
  const entryAt = (index: number) => requests?.shown[index - faults]?.entry;
  const targetAt = (index: number): Target => {
    const entry = entryAt(index);
    return entry === undefined ? { kind: 'fault', fault: index } : { kind: 'workload', entry };
  };
  return useStable<LineIntents>({
    onSelect: (index) => intents.onSelect(targetAt(index)),
    onOpen: (index, anchor) => intents.onOpen(targetAt(index), anchor),
    onChange: (index, line, settled) => {
      const entry = entryAt(index);
      if ('kind' in line) intents.onChangeFault(index, line, settled);
      else if (entry !== undefined) requests?.onMove(entry, timesOf(line)[0], settled);
    },
    onRemove: (index) => {
      const entry = entryAt(index);
      if (entry === undefined) intents.onRemoveFault(index);
      else requests?.onRemove(entry);
    },
  });
}
