/** The messages of Bully and of the ring. The routine ones only detect crashes, and textbooks do not count them. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

type Empty = Record<string, never>;
export type Named = { readonly id: ProcessId };
/** A message that goes round the ring. */
export type Round = Named & { readonly kind: 'Candidate' | 'Elected' };
/** Such a message on its way to one process. */
export type Hop = Round & { readonly to: ProcessId };

const routine = () => true;

export const messages = {
  Election: message<Empty>({ tone: 'seeking', caption: () => 'election' }),
  Answer: message<Empty>({ reply: true, tone: 'following', caption: () => 'OK' }),
  Coordinator: message<Empty>({ tone: 'leading', caption: () => 'I lead' }),
  /** The ring's election message, with the highest process that it has met. */
  Candidate: message<Named>({ tone: 'seeking', caption: ({ id }) => `elect ${id}` }),
  Elected: message<Named>({ tone: 'leading', caption: ({ id }) => `${id} leads` }),
  Ack: message<Round>({ reply: true, caption: () => 'ack', routine }),
  Ping: message<Empty>({ caption: () => 'ping', routine }),
  Pong: message<Empty>({ reply: true, caption: () => 'pong', routine }),
};

export const steps = {
  suspect: (who: ProcessId, { leader }: { readonly leader: ProcessId }) =>
    `${who} gets no answer from ${leader}, and starts an election`,
  skip: (who: ProcessId, { successor }: { readonly successor: ProcessId }) =>
    `${who} gets no acknowledgement from ${successor}, and skips it`,
  follow: (who: ProcessId, { leader }: { readonly leader: ProcessId }) => `${who} follows ${leader}`,
};

/** `elect` is a prompt, and `ack` the timer of one hop. */
export type NodeEvent = EventsOf<typeof messages> | { readonly type: 'elect' } | ({ readonly type: 'ack' } & Hop);
export type Of<Type extends NodeEvent['type']> = Extract<NodeEvent, { type: Type }>;
export const { send, step, stepOf, messageOf, stepsIn } = vocabularyOf(messages, steps);
