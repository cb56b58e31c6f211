/** Chooses the views of a lesson step: one figure, and optionally a panel or the timeline below it. */

import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { figureNamed, figureTitles } from '../../story/figure-titles.ts';
import { isOverview } from '../../story/map/map-figure.ts';
import type { Lesson, Part, Task } from './lesson.ts';

const PANELS = ['rules', 'claims', 'state', 'events', 'scenario'] as const;
export type Panel = 'code' | (typeof PANELS)[number];

export interface StepViews {
  readonly pane: 'stage' | 'timeline' | 'both';
  readonly figure: string | undefined;
  readonly panel: Panel | undefined;
  /** A small screen opens with the panel instead of the picture. */
  readonly isPanelFirst: boolean;
}

export function allows(task: Task | undefined, part: Part): boolean {
  return task !== undefined && task.may?.includes(part) !== false;
}

/** A step that names no view keeps those of the step before, and one that names no figure keeps the figure. */
export function viewsOfStep(
  { steps }: Lesson,
  step: number,
  run: Pick<Simulation, 'protocol' | 'scenario'>,
  hasOnePicture: boolean,
): StepViews {
  const titles = figureTitles(run.protocol);
  const lists = steps.slice(0, step + 1).flatMap(({ look }) => (look.views === undefined ? [] : [look.views]));
  const named = (view: string) => figureNamed(titles, view === 'stage' ? 'scene' : view);
  const views = lists.at(-1) ?? [];
  const { question, task } = steps[step] ?? {};
  const pick = question !== undefined && 'pick' in question ? question.pick : undefined;
  if (pick === 'event') return { pane: 'timeline', figure: undefined, panel: 'events', isPanelFirst: false };
  const map = pick === undefined ? views.find((view) => isOverview(view)) : undefined;
  if (map !== undefined) return { pane: 'stage', figure: map, panel: undefined, isPanelFirst: false };
  const chosen = lists.toReversed().flatMap((list) => list.flatMap((view) => named(view) ?? []))[0];
  const figure = (pick === undefined ? chosen : named('scene')) ?? titles[0];
  const hasCode = run.scenario.code !== undefined && (allows(task, 'code') || views.includes('code'));
  const panel = hasCode ? 'code' : views.flatMap((view) => PANELS.find((one) => one === view) ?? [])[0];
  const first = pick === undefined ? views[0] : figure?.id;
  const isTimelineFirst = figure?.below === undefined ? first === 'timeline' : first !== figure.below;
  // The timeline may be listed as a figure, with the drawing that goes with it.
  const namesBoth = views.includes(figure?.below ?? 'timeline');
  const hasBoth = namesBoth && !hasOnePicture && panel === undefined;
  const pane = hasBoth ? 'both' : isTimelineFirst ? 'timeline' : 'stage';
  return { pane, figure: figure?.id, panel, isPanelFirst: hasCode || first === panel };
}
