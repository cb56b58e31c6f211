import type { QuestionKind } from '../../core/questions/practice.ts';
import { onSend, sentStamp } from '../../protocols/lamport/algorithm/clock.ts';
import { clock } from '../../protocols/lamport/lamport-practice.ts';
import { sendQuestion } from './clock-kinds.ts';

export const kinds: readonly QuestionKind[] = [sendQuestion(clock, [onSend, sentStamp])];

export const releasedOrder = ['receive', 'send', 'timestamps', 'concurrent'];
