/** The excerpt that the timeline shows. Its window follows the playhead in steps, and stands still while it is held. */

import { useMemo, useRef } from 'react';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type AxisOptions, chooseAxis } from '../../draw/timeline/excerpt/choose-axis.ts';
import { widthOf } from '../../draw/timeline/excerpt/elastic-time.ts';
import { type Excerpt, excerptOn } from '../../draw/timeline/excerpt/excerpt.ts';
import type { Axis } from '../../draw/timeline/excerpt/lay-out.ts';
import { readStory, type Story } from '../../draw/timeline/excerpt/story.ts';
import type { Chapter } from '../../story/moments/moments.ts';

/** Given to a timeline in elastic time. */
export interface Folding {
  readonly run: Simulation;
  /** undefined: the run's moments are not known yet. */
  readonly chapter: Pick<Chapter, 'from' | 'to' | 'moments'> | undefined;
  /** The axis must not move, as during a drag. */
  readonly isHeld: boolean;
  readonly glides: boolean;
}

export type FoldedRun = Pick<Folding, 'run' | 'chapter'>;

export interface StoryExcerpt {
  readonly story: Story;
  readonly excerpt: Excerpt;
}

/** The time and the sentence for which the window was placed, in this run. */
interface Anchor extends Pick<AxisOptions, 'at' | 'spotlight' | 'window'> {
  readonly run: Simulation;
}

interface Shown {
  readonly axis: Axis;
  readonly anchor: Anchor;
  /** The time of the last sentence. */
  readonly toldAt: TrueTime | undefined;
}

/** The window moves on when the playhead leaves this part of its width. */
const STILL = { from: 0.12, to: 0.9 } as const;

export function useExcerpt(
  folding: Folding | undefined,
  options: AxisOptions,
  isPressed: boolean,
  other: FoldedRun | undefined,
): { readonly excerpt: Excerpt | undefined; readonly other: StoryExcerpt | undefined } {
  const { room, clock, spotlight } = options;
  const story = useStory(room > 1 ? folding : undefined);
  const otherStory = useStory(story && other);
  const last = useRef<Shown>(undefined);
  const before = last.current;
  const held = folding && before && isHeld(folding, before, options, isPressed) ? before : undefined;
  const read = held ? undefined : story;
  // When two runs are compared, `at` is their first difference. The window is placed anew once that is known.
  const isPlaced =
    read && before && isAnchored(read.run, before, options) && (!other || options.at === before.anchor.at);
  const anchor = read && (isPlaced ? before.anchor : anchorOf(read.run, before, options));
  const fresh = useMemo(
    () => read && anchor && chooseAxis(otherStory ? [read, otherStory] : [read], { ...anchor, room, clock }),
    [read, otherStory, anchor, room, clock],
  );
  last.current = held ?? (fresh && anchor && { axis: fresh, anchor, toldAt: spotlight?.moment.at ?? before?.toldAt });
  const axis = last.current?.axis;
  return {
    excerpt: useMemo(() => axis && story && excerptOn(axis, story, spotlight), [axis, story, spotlight]),
    other: useMemo(
      () => axis && otherStory && { story: otherStory, excerpt: excerptOn(axis, otherStory) },
      [axis, otherStory],
    ),
  };
}

function useStory(folded: FoldedRun | undefined): Story | undefined {
  const { run, chapter } = folded ?? {};
  const last = useRef<Story>(undefined);
  last.current = useMemo(
    () => run && readStory(run, chapter ?? { from: 0, to: run.scenario.duration, moments: [] }, last.current),
    [run, chapter],
  );
  return last.current;
}

/** Nothing moves under a pointer. After an edit, the axis waits for the new moments. */
function isHeld(folding: Folding, { anchor, axis }: Shown, { at, window }: AxisOptions, isPressed: boolean): boolean {
  const { run, chapter } = folding;
  if (window !== anchor.window || run.trace.lanes.join() !== anchor.run.trace.lanes.join()) return false;
  const isEdited = chapter === undefined && run.scenario !== anchor.run.scenario && at <= axis.span.to;
  return isEdited || ((folding.isHeld || isPressed) && run.scenario.duration === anchor.run.scenario.duration);
}

function isAnchored(run: Simulation, before: Shown, options: AxisOptions): boolean {
  const { anchor, axis } = before;
  const { spacing, span } = axis;
  if (options.window !== anchor.window || !run.trace.continues(anchor.run.trace)) return false;
  if (options.window) return true;
  const share = widthOf(spacing, { from: span.from, to: options.at }) / axis.room;
  const isStill =
    options.at === anchor.at ||
    ((share >= STILL.from || span.from === 0) && (share <= STILL.to || span.to >= run.scenario.duration));
  return isStill && !isNewSentence(before, options);
}

/** The causes of a sentence stay in view when it is told. They may leave as the run plays on. */
function anchorOf(run: Simulation, before: Shown | undefined, options: AxisOptions): Anchor {
  const { at, spotlight, window } = options;
  const isTold = window !== undefined || at === spotlight?.moment.at || isNewSentence(before, options);
  return { run, at, window, spotlight: isTold ? spotlight : undefined };
}

function isNewSentence(before: Shown | undefined, { spotlight, at }: AxisOptions): boolean {
  if (spotlight === undefined) return false;
  const isBack = at === spotlight.moment.at && before?.anchor.spotlight?.moment.at !== at;
  return isBack || spotlight.moment.at !== before?.toldAt;
}
