/** The mistakes that steer the draw. A released kind keeps those of its release, and so homework keeps its questions. */

import type { QuestionKind } from '../../core/questions/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import retired from '../retired-questions/traps.json';
import type { Mistake } from './question.ts';
import released from './released-traps.json';

export type Trap = Pick<Mistake, 'rule' | 'text'>;

/** Mistaken expressions, by `topic/kind` and then by rule. Add kinds; change none. */
const RELEASED: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = { ...released, ...retired };

/** undefined for a new kind, which follows today's usual mistakes. */
export function releasedTraps(protocol: ProtocolDefinition, kind: QuestionKind): readonly Trap[] | undefined {
  const byRule = RELEASED[`${protocol.id}/${kind.id}`];
  return byRule && Object.entries(byRule).flatMap(([rule, texts]) => texts.map((text) => ({ rule, text })));
}
