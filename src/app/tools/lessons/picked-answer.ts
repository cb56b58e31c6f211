/** Answers given by selecting a process, link or event in a view. */
import * as strings from '#strings/lessons.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { readAddress } from '../../../core/scenario/json/json-values.ts';
import type { Selection } from '../../../story/view/selection.ts';
import type { PickQuestion } from '../../../teach/lesson/lesson.ts';

type Kind = PickQuestion['pick'];

/** The answer for a selection, or undefined if it is of the wrong kind. `lanes` lists all processes in order. */
export function answerFrom(pick: Kind, selection: Selection, lanes: readonly ProcessId[]): string | undefined {
  if (pick === 'process' && selection?.kind === 'process') return selection.process;
  if (pick === 'event' && selection?.kind === 'event') return String(selection.event);
  const link = selection?.kind === 'message' ? readAddress(selection.message) : selection;
  if (pick !== 'link' || link === undefined || !('from' in link)) return undefined;
  const ends = [link.from, link.to].sort((a, b) => lanes.indexOf(a) - lanes.indexOf(b));
  return ends.join('-');
}

/** Whether two answers are equivalent. Events of one process at the same instant count as one. */
export function sameAnswer(pick: Kind, a: string, b: string, trace: Trace): boolean {
  if (a === b || pick !== 'event') return a === b;
  const [one, other] = [Number(a), Number(b)];
  return trace.lane(one) === trace.lane(other) && trace.at(one) === trace.at(other);
}

/** The selection that corresponds to an answer. */
export function targetOf(pick: Kind, answer: string): Selection {
  if (pick === 'process') return { kind: 'process', process: answer };
  if (pick === 'event') return { kind: 'event', event: Number(answer) };
  const [from = '', to = ''] = answer.split('-');
  return { kind: 'link', from, to };
}

export const PICK_PROMPTS: Readonly<Record<Kind, string>> = {
  process: strings.pressAProcess,
  link: strings.pressALink,
  event: strings.pressAnEvent,
};
