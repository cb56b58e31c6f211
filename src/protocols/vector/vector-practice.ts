import type { QuestionKind } from '../../core/sim/protocol/practice.ts';
import { clockQuestions } from '../common/stamped-practice-kinds.ts';
import { onReceive, onSend, sentStamp } from './clock.ts';

export const kinds: readonly QuestionKind[] = clockQuestions('vector', { onSend, sentStamp, onReceive });
