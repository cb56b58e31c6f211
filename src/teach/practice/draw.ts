/** Draws questions. The same seed gives the same questions in every engine and language. */

import { Dice } from '../../analysis/explore/aimed/dice.ts';
import { present } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { QuestionKind } from '../../core/sim/protocol/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { hash } from '../../core/sim/randomness.ts';
import type { Case, Source } from './case.ts';
import { decisionSource } from './decisions.ts';
import { concurrentSource, timestampsSource } from './event-questions.ts';
import { historySource } from './history-questions.ts';
import type { Question } from './question.ts';
import { randomScenario } from './random-run.ts';
import type { PracticeTopic } from './topics.ts';

/** Up to these many runs, a case needs the wanted outcome and mistake; that outcome and any mistake; that outcome. */
const PATIENCE = [6, 10, 200];
/** Settings that give no case in so many runs are a bug. */
const MAX_RUNS = 1_000;
/** A sheet draws a question again this often if it already has the same. */
const REDRAWS = 4;

export const MAX_QUESTIONS = 100;

/** It chooses the outcome first, so that guessing does not pay, and then looks for a case on which a usual mistake differs. */
export function* drawQuestion(protocol: ProtocolDefinition, kind: QuestionKind, seed: number): Pieces<Question> {
  const dice = new Dice(hash(seed, kind.id));
  const source = sourceOf(protocol, kind);
  const [outcome] = dice.someOf(source.outcomes, 1);
  const [mistake] = dice.someOf(source.mistakes, 1);
  // Some cases that no mistake gets wrong, or the answer could be guessed from the trap.
  const isPlain = mistake === undefined || dice.chance(0.2);
  const rankOf = (one: Case): number => {
    if (outcome !== undefined && one.outcome !== outcome) return 3;
    if (isPlain || one.differs.includes(mistake)) return 0;
    return one.differs.length > 0 ? 1 : 2;
  };
  const cases: Case[] = [];
  for (let runs = 1; runs <= MAX_RUNS; runs += 1) {
    cases.push(...(yield* source.casesIn(randomScenario(dice.oneOf(kind.settings), protocol, dice), dice)));
    const accepted = PATIENCE.filter((limit) => runs > limit).length;
    const best = cases.reduce((rank, one) => Math.min(rank, rankOf(one)), Infinity);
    if (best <= accepted)
      return yield* trickyAmong(
        cases.filter((one) => rankOf(one) === best),
        dice,
      ).question();
  }
  return present<Question>(undefined, `case for the question ${kind.id}`);
}

/** The more mistakes a case tells from the rule, the likelier it is. */
function trickyAmong(cases: readonly Case[], dice: Dice): Case {
  const weights = cases.map(({ differs }) => 1 << differs.length);
  return present(dice.weighted(cases, weights), 'case');
}

function sourceOf(protocol: ProtocolDefinition, kind: QuestionKind): Source {
  if (!('picture' in kind)) return decisionSource(protocol, kind);
  const sources = { timestamps: timestampsSource, concurrent: concurrentSource, history: historySource };
  return sources[kind.picture](protocol, kind);
}

/** A worksheet or homework. Everybody gets the same kinds in the same order, and `who` decides the rest. */
export function* drawSheet(
  { protocol, kinds }: PracticeTopic,
  seed: number,
  count: number,
  who = '',
): Pieces<readonly Question[]> {
  const dice = new Dice(seed);
  const order = Array.from({ length: Math.ceil(count / kinds.length) }, (_, round) =>
    dice.someOf(kinds, count - round * kinds.length),
  ).flat();
  const questions: Question[] = [];
  for (const [place, kind] of order.entries()) {
    let question: Question | undefined;
    for (let redraws = 0; redraws <= REDRAWS && (!question || isRepeated(question, questions)); redraws += 1)
      question = yield* drawQuestion(protocol, kind, hash(seed, `${who}/${place}/${redraws}`));
    questions.push(present(question, 'question'));
  }
  return questions;
}

function isRepeated(question: Question, earlier: readonly Question[]): boolean {
  const contentOf = ({ kind, cards, answer, id }: Question) =>
    JSON.stringify([kind, answer, cards.length === 0 ? id : cards.map(({ rows }) => rows.map(({ value }) => value))]);
  return earlier.some((one) => contentOf(one) === contentOf(question));
}
