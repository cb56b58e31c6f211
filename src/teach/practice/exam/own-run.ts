/** The run with which a student breaks a change. An answer holds its steps, and the simulator plays them again. */

import { present } from '../../../core/base/assert.ts';
import { asSentence } from '../../../core/base/words.ts';
import type { ExamStep } from '../../../core/questions/exam.ts';
import { runToEnd } from '../../../core/sim/engine/simulation.ts';
import { Play, type Setup } from './play.ts';

export interface RunForm {
  readonly kind: 'run';
  readonly setup: Setup;
  /** The ids of the claims to break. */
  readonly claims: readonly string[];
}

/** An answer is one of these, and after `unsafe` the codes of its steps. */
export const SAFE = 'safe';
export const UNSAFE = 'unsafe';
/** It keeps an answer small enough for a link and for an LMS. */
export const MAX_OWN_STEPS = 16;

const LETTERS = 'abcdefghijklmnop';

/** `3ac` is the action at place 3, which reaches the first and the third of those that it can. */
export function codeOf(play: Play, { action, to }: ExamStep): string {
  const actions = play.actions();
  const place = actions.findIndex(({ id }) => id === action);
  const { among = [] } = present(actions[place], `action ${action}`);
  return place + among.map((id, index) => (to.includes(id) ? LETTERS[index] : '')).join('');
}

export function unsafeAnswer(codes: readonly string[]): string {
  return [UNSAFE, ...codes].join(' ');
}

export function verdictIn(answer: string): string {
  return answer.replace(/ .*/, '');
}

/** It stops before a code that names no action. */
export function playAnswer({ setup }: RunForm, answer: string): Play {
  const play = new Play(setup);
  for (const code of answer.split(' ').slice(1, 1 + MAX_OWN_STEPS)) {
    const action = play.actions()[Number.parseInt(code, 10)];
    if (action === undefined) break;
    play.take({
      action: action.id,
      to: action.among?.filter((_, index) => code.includes(LETTERS.charAt(index))) ?? [],
    });
  }
  return play;
}

/** How the run breaks one of the claims; undefined if it breaks none. */
export function breachIn({ setup, claims }: RunForm, { run }: Play): string | undefined {
  const { verdicts } = runToEnd(run.scenario, setup.protocol);
  const broken = verdicts.find(({ claim, holds }) => holds === false && claims.includes(claim));
  return broken && asSentence(broken.translation ?? broken.message);
}
