/** What nodes say to each other. There is one rumor, so no message needs a payload. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

type Empty = Record<string, never>;
export type Route = 'push' | 'pull';

export const messages = {
  Push: message<Empty>({ tone: 'leading', caption: () => 'rumor' }),
  Pull: message<Empty>({ tone: 'seeking', caption: () => 'any news?' }),
  Answer: message<Empty>({ reply: true, tone: 'leading', caption: () => 'rumor' }),
};

export const steps = {
  /** `round` is the learner's own count. */
  learn: (who: ProcessId, { from, by }: { readonly from: ProcessId; readonly by: Route; readonly round: number }) =>
    by === 'push' ? `${who} hears the rumor from ${from}` : `${who} has asked ${from}, and gets the rumor`,
};

export type GossipEvent = EventsOf<typeof messages>;
export const { send, step, stepAt, stepsIn } = vocabularyOf(messages, steps);
