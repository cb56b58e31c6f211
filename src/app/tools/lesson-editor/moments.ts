/** Captures the workbench's state as a lesson step, and restores a step to the workbench. */

import * as strings from '#strings/lesson-editor.ts';
import { timeText } from '../../../core/base/words.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { figureNamed, figureTitles } from '../../../story/figure-titles.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { queryFor } from '../../../story/staging/name-event.ts';
import type { Lesson, LessonStep, Look } from '../../../teach/lesson/lesson.ts';
import { questionTimeOf, startOf } from '../../../teach/lesson/step-times.ts';
import { parseSubject } from '../../document/catalog/read-subject.ts';
import { sameGalleryRun } from '../../document/catalog/same-gallery-run.ts';
import { session } from '../../document/session/session.ts';
import { isTab, showView, useUi } from '../../document/session/ui.ts';
import { pointTo } from '../lessons/point-to.ts';
import { changeStep, currentDraft, currentStep, rearrange, useDraft } from './draft.ts';

/** Captures the run, playhead, speed, views and selection. */
function captureStep(): Pick<LessonStep, 'run' | 'look'> {
  const { simulation, cursor } = session.getState();
  const look: Look = {
    at: Math.round(cursor),
    ...currentSpeed(),
    views: currentViews(simulation.protocol),
    ...highlighted(),
  };
  return { run: runSource(simulation), look };
}

/** Adaptive speed has no fixed value, so the step then uses the default. */
function currentSpeed(): Pick<Look, 'speed'> {
  const { speed, follows } = session.getState();
  return follows ? {} : { speed: Number(speed.toPrecision(2)) };
}

/** The open figure and tab. The first view is the one that a phone shows. */
export function currentViews(protocol: ProtocolDefinition): readonly string[] {
  const { figure, tab: chosen, pane } = useUi.getState();
  // Learners have no Guide or Step tab. If one of those is open, keep the step's previous second view.
  const isOwn = chosen === 'step' || chosen === 'guide';
  const before = currentStep()?.look.views?.filter((view) => view === 'timeline' || isTab(view)) ?? ['timeline'];
  const tab = isOwn ? before.slice(0, 1) : [chosen];
  const titles = figureTitles(protocol);
  const shown = figure && isOverview(figure) ? figure : ((figureNamed(titles, figure) ?? titles[0])?.id ?? 'scene');
  if (pane === 'timeline') return ['timeline', shown];
  return [shown, ...tab];
}

/** The scenario's text. A gallery run gives its exact gallery text, so that the lesson file can refer to it by path. */
export function scenarioText(scenario: Scenario, protocol: ProtocolDefinition): string {
  return sameGalleryRun({ scenario, protocol })?.text ?? printText(scenario, protocol).trimEnd();
}

export function runSource({ scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>) {
  return { kind: 'text', text: scenarioText(scenario, protocol) } as const;
}

function highlighted(): Pick<Look, 'highlight' | 'event'> {
  const { selection, simulation } = session.getState();
  if (selection?.kind === 'process') return { highlight: [selection.process] };
  if (selection?.kind === 'link') return { highlight: [selection.from, selection.to] };
  if (selection?.kind === 'event') return { event: queryFor(simulation, selection.event) };
  return {};
}

/** Adds a step for the current state, after the selected step. */
export function addMoment(): void {
  const draft = currentDraft();
  if (draft === undefined) return;
  const place = draft.selected + 1;
  rearrange(draft.lesson.steps.toSpliced(place, 0, { text: '', ...captureStep() }), place);
  showView('step');
}

/** Makes the selected step start at the current state. Keeps its text, and settings that cannot be captured. */
export function startHere(): void {
  const draft = currentDraft();
  const step = currentStep();
  if (draft === undefined || step === undefined) return;
  const moment = captureStep();
  const { at: _, event: __, speed: ___, ...kept } = step.look;
  const look = inOrder({ ...kept, ...moment.look }, 'at');
  rearrange(draft.lesson.steps.with(draft.selected, { ...step, ...moment, look }), draft.selected);
}

/** Sets the selected step's question time or end time to the playhead. */
export function setToPlayhead(field: 'askAt' | 'until'): void {
  const cursor = Math.round(session.getState().cursor);
  if (cursor <= (currentStep()?.look.at ?? 0)) return session.tell(strings.moveThePlayheadFirst);
  changeStep((step) => ({ ...step, look: inOrder({ ...step.look, ...currentSpeed(), [field]: cursor }, field) }));
}

/** Drops the times that conflict with the one that was just `set`. */
function inOrder({ askAt, until, ...look }: Look, set: 'at' | 'askAt' | 'until'): Look {
  const at = look.at ?? 0;
  const ends = until !== undefined && until > (set === 'askAt' ? (askAt ?? at) : at);
  const asks = askAt !== undefined && askAt > at && (!ends || askAt <= until);
  return { ...look, ...(asks ? { askAt } : {}), ...(ends ? { until } : {}) };
}

/** Describes the time range that a step plays. */
export function stretchInWords(lesson: Lesson, step: number): string {
  const { look = {}, question } = lesson.steps[step] ?? {};
  const [start, asked] = [timeText(startOf(lesson, step)), timeText(questionTimeOf(lesson, step))];
  const end = look.until === undefined ? undefined : timeText(look.until);
  if (question === undefined)
    return end === undefined ? strings.standsStill(step + 1, start) : strings.playsUntil(step + 1, start, end);
  const before =
    start === asked ? strings.waitsForTheAnswer(step + 1, asked) : strings.playsThenAsks(step + 1, start, asked);
  return `${before} ${end === undefined ? strings.thenPlaysOn : strings.thenPlaysUntil(end)}`;
}

/** Selects a step in the editor and shows it in the workbench. */
export function openStep(index: number): void {
  const draft = currentDraft();
  const step = draft?.lesson.steps[index];
  if (draft === undefined || step === undefined) return;
  useDraft.setState({ draft: { ...draft, selected: index } });
  showInWorkbench(step);
  showView('step');
}

export function showInWorkbench(step: LessonStep): void {
  const read = step.run?.kind === 'text' ? parseSubject(step.run.text) : undefined;
  if (!read?.ok) return session.tell(strings.theRunOfThisStep);
  const { scenario, protocol } = read.value;
  const { simulation } = session.getState();
  const isAlreadyOpen = printText(simulation.scenario, simulation.protocol) === printText(scenario, protocol);
  session.stop();
  if (isAlreadyOpen) session.seek(step.look.at ?? 0);
  else session.open(scenario, protocol, step.look.at ?? 0);
  useUi.setState({ pointedTo: step.look.highlight ?? [] });
  pointTo(step);
}
