/** At a bad outcome, a scene shows the moment that the sentence tells of, with its time. */

import { passingWorld } from '../../../core/sim/engine/simulation.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { figureSentence } from '../../sentence-at.ts';
import { type SceneInput, sceneInputOf } from './scene-input.ts';

/** A chart keeps the end, because it shows the past too. So does a run that waits for the next move by hand. */
export function recalledInput(input: SceneInput, recalled: Moment | undefined): SceneInput {
  const { run, world, content, figure, moment } = input;
  if (recalled === undefined || moment?.at !== run.reached || moment.event !== undefined) return input;
  const hasOwnSentence = figureSentence(run, moment, figure, content.caption) !== undefined;
  if (content.scene.plots !== undefined || world.isHeld || hasOwnSentence) return input;
  const then = passingWorld(run, recalled.at);
  return then.isHeld ? input : { ...sceneInputOf(run, then, figure, recalled), isRecalled: true };
}
