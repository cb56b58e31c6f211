/** Replays a tape to its end and reads its story, which gives a run that the player can show. */

import type { Pieces } from '../../../core/base/pieces.ts';
import { count } from '../../../core/base/words.ts';
import type { Micros } from '../../../core/model/scenario.ts';
import { advance, begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { stringifyExact } from '../exact-json.ts';
import { replayOf } from '../replay.ts';
import type { TestResult } from '../result.ts';
import type { Clue } from './clue.ts';
import { type ElementPath, followElement } from './element.ts';
import { findClues } from './find-clues.ts';
import { EVENTS_PER_PIECE, indexTrace, type Replayed } from './replayed.ts';
import { sceneOf } from './scene.ts';
import { captionOf, tellDetail } from './sentences.ts';
import { outcomeOf, storyOf } from './story.ts';

export interface ToldTape extends Replayed {
  readonly simulation: Simulation;
  readonly clues: readonly Clue[];
  readonly path: ElementPath | undefined;
}

/** A tape ends with its last answer, and the outcome needs an instant of its own. */
const OUTCOME_DELAY: Micros = 10;

/** `onProgress` gets the share of the tape that is replayed. */
export function* tellTape(result: TestResult, onProgress?: (share: number) => void): Pieces<ToldTape> {
  const { program, settings, duration } = result.tape;
  const replay = replayOf(result.tape, result);
  // The kernel calls none of these functions, so they may use what is read from its trace below.
  const protocol: ProtocolDefinition = {
    ...replay.protocol,
    summary: `${program} runs on ${count(settings.nodeCount, 'node')}, with ${count(settings.concurrency, 'client')} and the workload ${settings.workload}.`,
    caption: captionOf,
    // A 64-bit integer is held as a marked string.
    outcomeOf: ({ result }) => (typeof result === 'string' ? stringifyExact(result) : undefined),
    scene: (world) => sceneOf(run, path, world),
    tell: ({ event: { id } }) => story.told.get(id) ?? tellDetail(run, id),
    momentTimes: () => story.times,
    outcome: () => outcomeOf(run, path),
  };
  let simulation = begin({ ...replay.scenario, duration: duration + OUTCOME_DELAY }, protocol);
  while (simulation.status === 'running') {
    simulation = advance(simulation, Infinity, EVENTS_PER_PIECE);
    onProgress?.(simulation.reached / duration);
    yield;
  }
  const run = yield* indexTrace(result, simulation.trace);
  const path = yield* followElement(run);
  const clues = yield* findClues(run);
  const story = storyOf(run, path, clues);
  return { ...run, simulation, path, clues };
}
