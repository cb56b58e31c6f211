/** Draws questions. The same seed gives the same questions in every engine and language. */

import { assert, present, unreachable } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { ExamKind } from '../../core/questions/exam.ts';
import type { QuestionKind } from '../../core/questions/practice.ts';
import { type DecisionKind, isExam, type PictureKind } from '../../core/questions/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { RandomSource } from '../../core/sim/random-source.ts';
import { hash } from '../../core/sim/randomness.ts';
import type { Case, Source } from './case.ts';
import { decisionSource } from './decisions.ts';
import { concurrentSource, timestampsSource } from './event-questions.ts';
import { drawOccur } from './exam/occur.ts';
import { drawPaper } from './exam/paper.ts';
import { drawPossible } from './exam/possible.ts';
import { drawSafe } from './exam/safe.ts';
import { historySource } from './history-questions.ts';
import type { Posed, Question } from './question.ts';
import { randomScenario } from './random-run.ts';

/** A question is chosen from at least this many runs, so that rare patterns turn up. */
const MIN_RUNS = 6;
/** Settings that lack an outcome in so many runs are a bug. */
const MAX_RUNS = 1_000;
/** The cases that are tried for one that a usual mistake gets wrong. */
const MAX_TRIES = 4;

export function* drawQuestion(protocol: ProtocolDefinition, kind: QuestionKind, seed: number): Pieces<Question> {
  const random = new RandomSource(hash(seed, kind.id));
  const posed = yield* isExam(kind) ? drawExam(protocol, kind, random) : drawCase(protocol, kind, random);
  return { ...posed, kind: kind.id, seed };
}

function* drawExam(protocol: ProtocolDefinition, kind: ExamKind, random: RandomSource): Pieces<Posed> {
  switch (kind.form) {
    case 'paper':
      return yield* drawPaper(protocol, kind, random);
    case 'occur':
      return yield* drawOccur(protocol, kind, random);
    case 'possible':
      return yield* drawPossible(protocol, kind, random);
    case 'safe':
      return drawSafe(protocol, kind, random);
    default:
      return unreachable(kind);
  }
}

/** It chooses the outcome first, so that guessing does not pay. */
function* drawCase(
  protocol: ProtocolDefinition,
  kind: DecisionKind | PictureKind,
  random: RandomSource,
): Pieces<Posed> {
  const source = sourceOf(protocol, kind);
  const [outcome] = random.someOf(source.outcomes, 1);
  const cases: Case[] = [];
  for (let runs = 0; runs < MIN_RUNS || cases.length === 0; runs += 1) {
    assert(runs < MAX_RUNS, `the settings of ${kind.id} give every outcome`);
    const found = yield* source.casesIn(randomScenario(random.oneOf(kind.settings), protocol, random));
    cases.push(...found.filter((one) => outcome === undefined || one.outcome === outcome));
  }
  const tricky = cases.filter(({ traps }) => traps > 0);
  for (let tries = 1; ; tries += 1) {
    const chosen = chooseCase(tricky.length > 0 ? tricky : cases, random);
    const isLastTry = tricky.length === 0 || tries === MAX_TRIES;
    // If two rules each give the answer, a mistake in only one of them does not change it. Such a case is drawn again.
    if (isLastTry || !chosen.wrongAnswers || (yield* chosen.wrongAnswers()).length > 0) return yield* chosen.question();
  }
}

/** A pattern counts by its traps, not by how often it occurs: most steps of a run are routine. */
function chooseCase(cases: readonly Case[], random: RandomSource): Case {
  const examples = [...new Map(cases.map((one) => [one.pattern, one])).values()];
  const weights = examples.map(({ traps }) => 1 + traps);
  const { pattern } = present(random.weighted(examples, weights), 'pattern');
  return random.oneOf(cases.filter((one) => one.pattern === pattern));
}

function sourceOf(protocol: ProtocolDefinition, kind: DecisionKind | PictureKind): Source {
  if (!('picture' in kind)) return decisionSource(protocol, kind);
  const sources = { timestamps: timestampsSource, concurrent: concurrentSource, history: historySource };
  return sources[kind.picture](protocol, kind);
}
