/** The random runs that exam questions are chosen from. */

import { assert } from '../../../core/base/assert.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { ExamKind, RandomKind } from '../../../core/questions/exam.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import { Play, type Setup, setupOf } from './play.ts';

/** A run is the most interesting of so many. */
const RIVALS = 4;
/** A kind that gives no question in so many tries is a bug. */
export const MAX_ATTEMPTS = 400;

export function randomSetup(protocol: ProtocolDefinition, { model }: ExamKind, random: RandomSource): Setup {
  return setupOf(protocol, model, model.start(random));
}

export function* interestingPlay(setup: Setup, kind: RandomKind<unknown>, random: RandomSource): Pieces<Play> {
  let best: Play | undefined;
  let most = 0;
  for (let tries = 0; tries < RIVALS || best === undefined; tries += 1) {
    assert(tries < MAX_ATTEMPTS, `each start of ${kind.id} has interesting runs`);
    const play = new Play(setup);
    const length = random.within(...kind.steps);
    while (play.taken.length < length && play.takeRandom(random)) yield;
    const interest = kind.interest(play.state, play.taken);
    if (interest <= most) continue;
    best = play;
    most = interest;
  }
  return best;
}
