/** S2 asks S1 to add one; S1 says when it is done and what the count is then. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

type Addition = { readonly number: number };
export type Counted = Addition & { readonly count: number };

export const messages = {
  Add: message<Addition>({ tone: 'seeking', caption: () => strings.addOne }),
  Added: message<Counted>({ reply: true, tone: 'leading', caption: ({ count }) => strings.countIs(count) }),
};

export type Loaded = { readonly count: number; readonly done: number };

export const steps = {
  load: (who: ProcessId, { count }: Loaded) => strings.loads(who, count),
  add: (who: ProcessId, { count, written }: Counted & { readonly written: boolean }) =>
    strings.counts(who, count, written),
  flush: (who: ProcessId, { count }: { readonly count: number }) => strings.flushes(who, count),
  acknowledged: (who: ProcessId, { count }: Counted) => strings.isTold(who, count),
};

export type CounterEvent = EventsOf<typeof messages>;
export type Of<Type extends CounterEvent['type']> = Extract<CounterEvent, { type: Type }>;
export const { send, step, messageOf, payloadAt, stepAt, stepOf, stepsIn, lastStep, lastSent } = vocabularyOf(
  messages,
  steps,
);
