/** A track of the strip: the scenario's faults or its single requests, as clips. */

import { type MouseEvent, memo, useCallback, useContext, useMemo, useRef, useState } from 'react';
import type { Fault, Micros, TrueTime } from '../../../core/model/scenario.ts';
import { type TimeScale, timeAt } from '../../../draw/timeline/axes/scale.ts';
import { extent, FEW, isPinned, roomsOf, rowCount, visibleClips } from '../../../draw/timeline/faults/fault-clips.ts';
import { type FaultLabel, isAction } from '../../../story/faults/fault-label.ts';
import { beforeTarget } from '../../../story/faults/staged-label.ts';
import type { PromptTitle } from '../../../story/prompt-titles.ts';
import type { Selection } from '../../../story/view/selection.ts';
import type { Anchor } from '../../intents.ts';
import { pointIn } from '../../ui/on-screen.ts';
import { ClipEffects, type TrackAheadProps, WhileDragged } from './clip-effect.ts';
import { FaultClip, type HiddenPart } from './fault-clip.tsx';
import type { ClipDrag } from './fault-moves.ts';
import styles from './fault-track.module.css';
import { type LineClip, lineClips, type TrackRequests } from './line-clips.ts';
import { placeRows, placeTags } from './place-tags.ts';
import { TrackRows } from './track-rows.tsx';
import { type ClipIntents, useLineIntents } from './use-line-intents.ts';

interface FaultTrackProps {
  readonly name: string;
  readonly faults: readonly Fault[];
  readonly requests?: TrackRequests | undefined;
  readonly moot: ReadonlySet<number>;
  readonly duration: Micros;
  readonly scale: TimeScale;
  readonly selection: Selection;
  readonly intents: ClipIntents;
  readonly promptTitle: PromptTitle;
  readonly label: FaultLabel;
  readonly onAddFaultAt: (at: TrueTime, anchor: Anchor) => void;
  /** Makes the track read-only. */
  readonly frozen: boolean;
  /** More rows than fit scroll, so that nothing around the track moves, px. */
  readonly height: number;
  /** By index, for the faults that would give the future away. */
  readonly hidden?: readonly (HiddenPart | undefined)[] | undefined;
}

/** The lowest row that can be read and pressed, px. */
const THIN_ROW = 18;
const TALLEST_ROW = 22;

export const FaultTrack = memo(function FaultTrack(props: FaultTrackProps) {
  const { faults, requests, duration, scale, onAddFaultAt, hidden, height } = props;
  const effects = useContext(ClipEffects);
  const intents = useLineIntents(props.intents, faults.length, requests);
  const [held, setHeld] = useState<{ readonly drag: ClipDrag; readonly rows: readonly number[] }>();
  const inTime = useMemo(
    () => lineClips(faults, requests?.shown.map(({ request }) => request) ?? [], duration, held?.rows),
    [faults, requests, duration, held],
  );
  const clips = held || inTime.length > FEW ? inTime : inRows(props, inTime, height);
  const latest = useRef(clips);
  latest.current = clips;
  const fixRows = useCallback(
    (drag: ClipDrag | undefined) => setHeld(drag && { drag, rows: latest.current.map((clip) => clip.row) }),
    [],
  );
  const chosen = chosenIndex(props);
  const draggedIndex = useRef<number>(undefined);
  draggedIndex.current = held && (draggedIndex.current ?? chosen); // starting a drag selects the clip
  const seen = useMemo(() => new Set(visibleClips(clips, scale)), [clips, scale]);
  // The dragged clip stays mounted even when it is out of view.
  const isShown = (clip: LineClip) => seen.has(clip) && hidden?.[clip.index] !== 'all';
  const drawn = clips.filter((clip) => clip.index === chosen || clip.index === draggedIndex.current || isShown(clip));
  const layouts = laidOut(props, drawn, height);
  const middles = new Map(layouts.map((one) => [one.index, one.top + one.height / 2]));
  const onDoubleClick = (event: MouseEvent<HTMLElement>) => {
    const { x } = pointIn(event.currentTarget, event);
    const at = Math.min(Math.max(Math.round(timeAt(scale, x) / 1000) * 1000, 0), duration);
    onAddFaultAt(at, { x: event.clientX, y: event.clientY, width: 0, height: 0 });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would bring its own box, and nothing here is a form
    <div
      className={styles.track}
      style={{ height }}
      onDoubleClick={onDoubleClick}
      data-rows={rowCount(drawn)}
      inert={props.frozen}
      role="group"
      aria-label={props.name}
    >
      {held && draggedIndex.current !== undefined && (
        <Ahead index={draggedIndex.current} drag={held.drag} scale={scale} />
      )}
      <TrackRows middles={[...middles.values()]} chosen={middles.get(chosen ?? -1)} height={height}>
        {layouts.map(({ index, ...layout }) => (
          <FaultClip
            key={index}
            {...layout}
            {...{ scale, duration, intents }}
            hidden={hidden?.[index]}
            effect={props.frozen || index >= faults.length ? undefined : effects?.[index]}
            selected={index === chosen}
            crowded={drawn.length > FEW}
            onDragging={fixRows}
          />
        ))}
      </TrackRows>
    </div>
  );
});

function chosenIndex({ selection, faults, requests }: FaultTrackProps): number | undefined {
  if (selection?.kind !== 'workload') return selection?.kind === 'fault' ? selection.fault : undefined;
  const place = requests?.shown.findIndex(({ entry }) => entry === selection.entry) ?? -1;
  return place < 0 ? undefined : faults.length + place;
}

/** The clips in rows that leave room for their labels. Hidden clips, which a drag reveals, come after them. */
function inRows(props: FaultTrackProps, clips: readonly LineClip[], height: number): readonly LineClip[] {
  const boxes = clips.filter(({ index }) => props.hidden?.[index] !== 'all').map((clip) => boxOf(props, clip));
  const rows = placeRows(boxes.map(tagged), props.scale.width, Math.max(Math.floor(height / THIN_ROW), 1));
  const firstFree = Math.max(-1, ...rows.values()) + 1;
  return clips.map((clip) => ({ ...clip, row: rows.get(clip.index) ?? firstFree + clip.row }));
}

/** A clip whose end is hidden is drawn to the end of the run. */
function boxOf({ faults, requests, scale, duration, hidden, ...props }: FaultTrackProps, clip: LineClip) {
  const { index, line } = clip;
  const request = requests?.shown[index - faults.length];
  const label = 'kind' in line ? props.label(hidden?.[index] === 'target' ? beforeTarget(line) : line) : request?.label;
  return {
    ...extent(hidden?.[index] === 'end' ? { ...clip, to: duration } : clip, scale),
    index,
    clip,
    label: label ?? '',
    entry: request?.entry,
    isAction: 'kind' in line && isAction(line, props.promptTitle),
    moot: request?.isUnsent ?? props.moot.has(index),
  };
}

/** The lanes show what an action does, so it gets no tag. */
function tagged({ clip: { instant, row }, index, x, width, label, isAction }: ReturnType<typeof boxOf>) {
  return { index, x, width, instant, row, label: isAction ? '' : label };
}

/** The place and the words of each clip that is `drawn`. */
function laidOut(props: FaultTrackProps, drawn: readonly LineClip[], height: number) {
  const { scale } = props;
  const pitch = Math.min(Math.max(height / rowCount(drawn), THIN_ROW), TALLEST_ROW);
  const rooms = roomsOf(drawn, scale);
  const layouts = drawn.map((clip) => {
    const box = boxOf(props, clip);
    const inside = Math.min(box.x + box.width, scale.width) - Math.max(box.x, 0);
    const room = clip.instant ? (rooms.get(clip.index) ?? 0) : inside;
    return { ...box, room, top: clip.row * pitch + 0.5, height: pitch - 1 };
  });
  const boxes = drawn.length > FEW ? [] : layouts.map((one) => ({ ...tagged(one), room: one.room }));
  const tags = placeTags(boxes, scale.width);
  return layouts.map((layout) => ({ ...layout, tag: tags.get(layout.index) }));
}

const Ahead = memo(function Ahead(props: TrackAheadProps) {
  const Shown = useContext(WhileDragged);
  return Shown && 'kind' in props.drag.original && !isPinned(props.drag.original) ? <Shown {...props} /> : null;
});
