/** Shows the lesson that is being written as its readers will see it. */

import { idOfStep } from '../../../teach/lesson/step-ids.ts';
import { NO_PROGRESS } from '../../document/open/lesson-progress.ts';
import { present } from '../../document/open/presenting.ts';
import { session } from '../../document/session/session.ts';
import { writeProgress } from '../lessons/stored-progress.ts';
import { currentDraft, type Draft } from './draft.ts';
import { saveDraftNow } from './keep-draft.ts';
import { obstacleIn } from './missing.ts';

export async function tryStep({ id, lesson }: Draft, step: number): Promise<void> {
  await saveDraftNow();
  const name = `yours/${id}`;
  writeProgress(name, NO_PROGRESS);
  location.assign(`#/lesson/${name}/${idOfStep(lesson, step)}`);
}

/** From its first step. Without steps, the run is presented. */
export async function presentDraft(): Promise<void> {
  const draft = currentDraft();
  if (!draft?.lesson.steps.length) return present();
  const obstacle = obstacleIn(draft.lesson);
  if (obstacle !== undefined) return session.tell(obstacle);
  present();
  await tryStep(draft, 0);
}
