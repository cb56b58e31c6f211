/** The one message there is, an item with its number, and what its receiver does with it. */

import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

export const messages = {
  Item: message<{ readonly number: number }>({
    tone: 'seeking',
    caption: ({ number }) => (number >= FORGED_FROM ? strings.forgedItem : strings.item(number)),
  }),
};

type Received = { readonly number: number; readonly from: ProcessId };
/** `previous`: the item accepted before it, 0 where it is the first. */
export type Accepted = Received & { readonly previous: number };

export const steps = {
  accept: (who: ProcessId, { number, from }: Accepted) => strings.accepts(who, number, from),
  ignore: (who: ProcessId, { number, from }: Received) => strings.ignores(who, number, from),
};

export type ItemEvent = EventsOf<typeof messages>;
export const { send, step, stepOf, stepsIn, payloadAt } = vocabularyOf(messages, steps);

/** Items of a forger have numbers from here on, so that they are told at a glance. */
export const FORGED_FROM = 900_000;

export function isForged({ number }: { readonly number: number }): boolean {
  return number >= FORGED_FROM;
}
