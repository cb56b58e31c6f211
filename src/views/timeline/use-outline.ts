/** The outline that the timeline shows. Its axis glides to a new one, and stands still while it is held. */

import { easeCubicInOut, interpolateNumberArray } from 'd3';
import { useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { keptOutline } from '../../draw/timeline/outline/kept-outline.ts';
import { type Outline, type OutlineOptions, outlineOf } from '../../draw/timeline/outline/outline.ts';
import { pairedOutlines } from '../../draw/timeline/outline/paired-outlines.ts';
import { readStory, type Story } from '../../draw/timeline/outline/parts.ts';
import { onFrame } from '../../scheduling/frame-loop.ts';
import type { Chapter } from '../../story/moments/moments.ts';
import { type Spacing, spacingOf } from '../../story/view/spacing.ts';

/** Given to a timeline that folds routine. */
export interface Folding extends Pick<OutlineOptions, 'hiddenFrom'> {
  readonly run: Simulation;
  /** undefined: the run's moments are not known yet. */
  readonly chapter: Pick<Chapter, 'from' | 'to' | 'moments'> | undefined;
  /** The axis must not move, as during a drag. */
  readonly isHeld: boolean;
  readonly glides: boolean;
}

export type FoldedRun = Pick<Folding, 'run' | 'chapter'>;

export interface OutlinedStory {
  readonly story: Story;
  readonly outline: Outline;
}

interface Planned extends OutlinedStory {
  readonly other?: OutlinedStory;
}

export function useOutline(
  folding: Folding | undefined,
  { room, spotlight, clock, focusAt }: OutlineOptions,
  isPressed: boolean,
  other: FoldedRun | undefined,
) {
  const { run, chapter, isHeld, hiddenFrom } = folding ?? {};
  const last = useRef<Planned>(undefined);
  const before = last.current?.story.run;
  const isAlike = before?.trace.lanes.join() === run?.trace.lanes.join();
  const isEdited = chapter === undefined && before?.scenario !== run?.scenario;
  const stands =
    isAlike && (isEdited || ((isHeld || isPressed) && before?.scenario.duration === run?.scenario.duration));
  const read = stands || room <= 1 ? undefined : run;
  const story = useMemo(() => read && storyOf({ run: read, chapter }), [read, chapter]);
  const otherStory = useMemo(() => read && other && storyOf(other), [read, other]);
  const fresh = useMemo(
    () => story && plan(story, otherStory, { room, spotlight, clock, hiddenFrom, focusAt }),
    [story, otherStory, room, spotlight, clock, hiddenFrom, focusAt],
  );
  const planned = stands ? last.current : fresh;
  last.current = planned;
  const outline = useMemo(
    () =>
      run &&
      planned &&
      (planned.story.run === run ? planned.outline : keptOutline(planned.outline, planned.story.run.trace, run)),
    [planned, run],
  );
  return { outline, axis: planned?.outline, other: planned?.other };
}

function storyOf({ run, chapter }: FoldedRun): Story {
  return readStory(run, chapter ?? { from: 0, to: run.scenario.duration, moments: [] });
}

function plan(story: Story, other: Story | undefined, options: OutlineOptions): Planned {
  if (other !== undefined) {
    const [own, outline] = pairedOutlines(story, other, options);
    return { story, outline: own, other: { story: other, outline } };
  }
  return { story, outline: outlineOf(story, options) };
}

const GLIDE_MS = 320;
/** After a frame this slow the axis jumps, because a glide would stutter and delay input. */
const SLOW_FRAME_MS = 70;

/** The spacing on its way to `target`. After a change of width it is there at once. */
export function useGlide(target: Spacing | undefined, glides: boolean, width: number): Spacing | undefined {
  const lastWidth = useRef(width);
  const [seen, setSeen] = useState(() => target);
  const start = useEffectEvent(() => {
    const between = glides && seen && target && lastWidth.current === width ? spacingBetween(seen, target) : undefined;
    lastWidth.current = width;
    if (between === undefined) return setSeen(() => target);
    const began = performance.now();
    const stop = onFrame((frameMs) => {
      const share = frameMs > SLOW_FRAME_MS ? 1 : (performance.now() - began) / GLIDE_MS;
      if (share >= 1) stop();
      setSeen(() => (share >= 1 ? target : between(easeCubicInOut(share))));
    });
    return stop;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new target starts a glide
  useLayoutEffect(() => start(), [target]);
  return glides && target ? (seen ?? target) : target;
}

/** undefined: they are the same. */
function spacingBetween(from: Spacing, to: Spacing): ((share: number) => Spacing) | undefined {
  const knots = [...new Set([...from.domain(), ...to.domain()])].sort((a, b) => a - b);
  if (knots.every((at) => Math.abs(from(at) - to(at)) < 1)) return undefined;
  const places = interpolateNumberArray(knots.map(from), knots.map(to));
  return (share) => spacingOf(knots, places(share));
}
