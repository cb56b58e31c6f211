/** The question that Lamport clocks and vector clocks share. */

import * as clockStrings from '#strings/practice-logical-clocks.ts';
import type { ClockValue } from '../../core/model/trace/logical-clock.ts';
import { decision, fieldOf, type QuestionKind } from '../../core/questions/practice.ts';
import type { Rule } from '../../core/rules/rule.ts';
import { aboutOneEvent, type Clock } from '../../protocols/common/stamped-practice-kinds.ts';
import type { Talker } from '../../protocols/common/stamped-talk.ts';
import * as strings from './strings.ts';

export function sendQuestion(clock: Clock, rules: readonly Rule[]): QuestionKind {
  return decision<Talker<ClockValue>>({
    ...aboutOneEvent(clock),
    id: 'send',
    title: strings.sendTitle,
    rules,
    asks: strings.asksSend,
    why: strings.whySend,
    knows: ({ before }) => ({ [clockStrings.lastStamp]: before.counter }),
    answer: ({ events }) => fieldOf(events, 'Message', 'stamp'),
  });
}
