/** What clients and replicas say to each other, and the steps that replicas record. */

import type { EventsOf, OperationInput, ProcessId } from '../../toolkit.ts';
import { clockText, listOf, message, operationText, vocabularyOf } from '../../toolkit.ts';
import type { Data, Update } from './data.ts';
import { hasCounts } from './types/counter.ts';
import { type Tag, tagText, type Vector } from './types/ids.ts';
import { elementsOf } from './types/or-set.ts';
import { textValue } from './types/text.ts';
import { changeText } from './words.ts';

export type Carried = { readonly update: Update };
export type Merged = { readonly from: ProcessId; readonly changed: boolean; readonly content: string };
type Numbered = { readonly request: number };

export const messages = {
  Request: message<Numbered & { readonly operation: OperationInput }>({
    caption: ({ operation }) => requestText(operation),
  }),
  /** Only the answer to a read has a `value`. */
  Reply: message<Numbered & { readonly ok: boolean; readonly value?: string | null }>({
    reply: true,
    caption: ({ ok, value }) => (value === undefined ? (ok ? 'ok' : 'refused') : (value ?? 'nothing')),
    routine: ({ ok, value }) => ok && value === undefined,
  }),
  State: message<Data>({ tone: 'leading', caption: stateCaption }),
  Operations: message<{ readonly updates: readonly Update[] }>({
    tone: 'leading',
    caption: ({ updates: [first, ...more] }) =>
      first === undefined || more.length > 0 ? `${more.length + 1} updates` : changeText(first),
  }),
  Sync: message<{ readonly seen: Vector }>({ tone: 'following', caption: () => 'sync', routine: () => true }),
};

export const steps = {
  update: (who: ProcessId, { update }: Carried) => `${who} makes update ${updateText(update)}`,
  apply: (who: ProcessId, { update }: Carried) => `${who} applies ${updateText(update)}`,
  hold: (who: ProcessId, { update, missing }: Carried & { readonly missing: readonly Tag[] }) =>
    `${who} holds ${updateText(update)} back${missing.length > 0 ? `, and waits for ${listOf(missing.map(tagText))}` : ''}`,
  merge: (who: ProcessId, { from, content }: Merged) => `${who} merges the state of ${from}, and has ${content}`,
};

export function updateText(update: Update): string {
  return `${tagText(update)} (${changeText(update)})`;
}

export function requestText(operation: OperationInput): string {
  const { at, text } = operation.args ?? {};
  if (at === undefined) return operationText(operation);
  return text === undefined ? `delete at ${at}` : `insert "${text}" at ${at}`;
}

const LONGEST_CAPTION = 20;

/** The content, if it is of one type and short. */
function stateCaption({ counter, registers, set, text }: Data): string {
  const [only = 'state', ...others] = [
    ...(hasCounts(counter.increment) ? [clockText(Object.values(counter.increment))] : []),
    ...(hasCounts(counter.decrement) ? ['state'] : []),
    ...registers.map(({ key, value }) => `${key}=${value}`),
    ...(set.length > 0 ? [`{${elementsOf(set).join(', ')}}`] : []),
    ...(text.length > 0 ? [`"${textValue(text)}"`] : []),
  ];
  return others.length > 0 || only.length > LONGEST_CAPTION ? 'state' : only;
}

export type CrdtEvent = EventsOf<typeof messages>;
export type Of<Type extends CrdtEvent['type']> = Extract<CrdtEvent, { type: Type }>;
export const { send, step, stepsIn, payloadAt } = vocabularyOf(messages, steps);
