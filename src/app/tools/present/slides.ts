/** Slide navigation, and the messages between the presentation window and the notes window. */

import { create } from 'zustand';
import * as strings from '#strings/presenter.ts';
import { firstDifference } from '../../../core/sim/engine/difference.ts';
import type { NamedRun } from '../../../story/names.ts';
import { runTitle } from '../../../story/title.ts';
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import { getOpen, subscribeToOpen } from '../../document/open/open.ts';
import { usePresenting } from '../../document/open/presenting.ts';
import { goToMoment, togglePlaying } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { currentVeil } from '../../document/session/veil.ts';
import { goToStep, restoreStep, reveal, showAnswer } from '../lessons/lessons.ts';
import { questionsIn } from '../lessons/reveal.ts';
import { stepNames } from '../lessons/step-scenario.ts';
import { openChannel } from './channel.ts';

/** The state sent to the notes window. It does not include the run. */
export interface Slide {
  readonly kind: 'slide';
  readonly title: string;
  /** The lesson's current and next step. Empty if no lesson is open. */
  readonly steps: readonly (LessonStep & { readonly names: NamedRun })[];
  /** Without a lesson: the run's current and next sentence. */
  readonly sentences: readonly string[];
  /** Where in the lesson: `Step 2 of 5`. */
  readonly place: string;
  readonly blank: boolean;
  readonly at: number;
}

/** `seen`: the notes show the steps that were sent, with the reasons of their answers. */
export type Remote = { readonly kind: 'next' | 'back' | 'blank' | 'code' | 'play' | 'hello' | 'seen' };

interface Notes {
  /** A notes window has answered. */
  readonly isOpen: boolean;
  readonly sentences: Slide['sentences'];
}

export const useNotes = create<Notes>(() => ({ isOpen: false, sentences: [] }));

/** Goes to the next or previous lesson step or, without a lesson, to the next or previous moment. */
export function turnSlide(by: 1 | -1): void {
  const open = getOpen().lesson;
  if (open === undefined) return goToMoment(by);
  if (open.place === 'end') return by === 1 ? undefined : goToStep(open.step);
  const { steps, recap } = open.lesson;
  // Reveal the answer before moving on.
  if (by === 1 && steps[open.step]?.question !== undefined && open.answering.status !== 'told') return showAnswer();
  // A live edit is played to its end first, because the next step would discard it.
  const isEdited = firstDifference(session.getState().simulation, open.scenario) < Infinity;
  if (by === 1 && isEdited && currentVeil() === 'presenter') return goToMoment(by);
  const next = open.step + by;
  if (next >= 0 && (next < steps.length || recap !== undefined)) goToStep(next);
}

/** Resets a question that the teacher has already answered, so that the audience can try it. */
export function resetQuestion(): void {
  const open = getOpen().lesson;
  if (open !== undefined && open.answering.status !== 'waiting') restoreStep();
}

export function handleRemote({ kind }: Remote): void {
  const { blank, code } = usePresenting.getState();
  const open = getOpen().lesson;
  if (kind === 'seen' && open) reveal(questionsIn(open.step, open.step + 2));
  if (kind === 'next') turnSlide(1);
  if (kind === 'back') turnSlide(-1);
  if (kind === 'blank') usePresenting.setState({ blank: !blank });
  if (kind === 'code') usePresenting.setState({ code: !code });
  if (kind === 'play') togglePlaying();
}

/** Sends the state to the notes window and handles its commands. The returned function stops that. */
export function shareSlides(): () => void {
  const channel = openChannel();
  let last = '';
  let steps = notedSteps();
  const publish = (again = false) => {
    const { simulation, cursor, playing } = session.getState();
    const open = getOpen().lesson;
    const slide: Slide = {
      kind: 'slide',
      title: open?.lesson.title ?? runTitle(simulation.scenario, simulation.protocol),
      steps,
      sentences: open === undefined ? useNotes.getState().sentences : [],
      place: open === undefined ? strings.now : strings.stepOf(open.step + 1, open.lesson.steps.length),
      blank: usePresenting.getState().blank,
      at: playing ? -1 : Math.round(cursor),
    };
    const text = JSON.stringify(slide);
    if (text === last && !again) return;
    last = text;
    channel.postMessage(slide);
  };
  channel.onmessage = ({ data }: MessageEvent<Remote>) => {
    useNotes.setState({ isOpen: true });
    if (data.kind === 'hello') publish(true);
    else handleRemote(data);
  };
  const stops = [
    session.subscribe(() => publish()),
    subscribeToOpen((now, before) => {
      if (now.lesson === before.lesson) return;
      steps = notedSteps();
      publish();
    }),
    usePresenting.subscribe(() => publish()),
    useNotes.subscribe(() => publish()),
  ];
  publish();
  return () => {
    for (const stop of stops) stop();
    channel.close();
    useNotes.setState(useNotes.getInitialState());
  };
}

function notedSteps(): Slide['steps'] {
  const open = getOpen().lesson;
  if (open === undefined) return [];
  const { lesson, step } = open;
  return lesson.steps.slice(step, step + 2).map((one, index) => ({ ...one, names: stepNames(lesson, step + index) }));
}
