/** Gives all clips the same callbacks, and passes each call on to the fault or the request at that index. */
import { useRef, useState } from 'react';
import { type Line, timesOf } from '../../../core/sim/staging/lines.ts';
import type { Target } from '../../../story/view/selection.ts';
import type { Anchor, Intents } from '../../intents.ts';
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
  const latest = useRef({ intents, faults, requests });
  latest.current = { intents, faults, requests };
  const [stable] = useState((): LineIntents => {
    const entryAt = (index: number) => latest.current.requests?.shown[index - latest.current.faults]?.entry;
    const targetAt = (index: number): Target => {
      const entry = entryAt(index);
      return entry === undefined ? { kind: 'fault', fault: index } : { kind: 'workload', entry };
    };
    return {
      onSelect: (index) => latest.current.intents.onSelect(targetAt(index)),
      onOpen: (index, anchor) => latest.current.intents.onOpen(targetAt(index), anchor),
      onChange: (index, line, settled) => {
        const entry = entryAt(index);
        if ('kind' in line) latest.current.intents.onChangeFault(index, line, settled);
        else if (entry !== undefined) latest.current.requests?.onMove(entry, timesOf(line)[0], settled);
      },
      onRemove: (index) => {
        const entry = entryAt(index);
        if (entry === undefined) latest.current.intents.onRemoveFault(index);
        else latest.current.requests?.onRemove(entry);
      },
    };
  });
  return stable;
}
