/** The lesson that is open: which step, what was answered, whether the run on the desk is still the lesson's. */
import { create } from 'zustand';
import type { Scenario } from '../../sim/scenario.ts';
import { useUi } from '../shell/ui.ts';
import type { FoundLesson } from './find-lesson.ts';
import type { Progress } from './lesson-progress.ts';

export interface OpenLesson extends FoundLesson {
  /** From 0. */
  readonly step: number;
  readonly progress: Progress;
  /** The scenario that this step shows, to tell whether the learner has changed it. */
  readonly scenario: Scenario;
}

export const useLesson = create<{ readonly open: OpenLesson | undefined }>(() => ({ open: undefined }));

export function leaveLesson(): void {
  useUi.setState({ pointedTo: [], asking: undefined });
  useLesson.setState({ open: undefined });
}
