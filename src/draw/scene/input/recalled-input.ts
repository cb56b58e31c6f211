/** At a bad outcome, a scene shows the moment that the sentence tells of, with its time. */

import { atOnce } from '../../../core/base/at-once.ts';
import { passingWorld } from '../../../core/sim/engine/simulation.ts';
import { recalledMoment } from '../../../story/outcome/recalled-moment.ts';
import { figureSentence } from '../../sentence-at.ts';
import { type SceneInput, sceneInputOf } from './scene-input.ts';

/** A chart keeps the end, because it shows the past too. So does a run that waits for the next move by hand. */
export function recalledInput(input: SceneInput): SceneInput {
  const { run, world, content, figure, moment } = input;
  const hasOwnSentence = figureSentence(run, moment, figure, content.caption) !== undefined;
  if (content.scene.plots !== undefined || world.isHeld || hasOwnSentence) return input;
  const recalled = atOnce(recalledMoment(run, moment));
  const then = recalled && passingWorld(run, recalled.at);
  return then && !then.isHeld ? { ...sceneInputOf(run, then, figure, recalled), isRecalled: true } : input;
}
