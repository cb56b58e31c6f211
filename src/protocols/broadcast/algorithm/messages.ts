/** The messages of a chat, and the steps that its members record. */

import { clockText, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** What a member wants to say. */
export type Line = {
  readonly text: string;
  /** Of a question: the reply that it will get. */
  readonly expects?: string;
  /** Of a reply: the id of its question. Only the figure and the situations read it, never the algorithm. */
  readonly replyTo?: string;
};

export type Post = Line & {
  readonly sender: ProcessId;
  /** Counts the sender's broadcasts, from 1. */
  readonly number: number;
  /** Causal order: how many messages of each member the sender had delivered; with `vectors=birman` also this one. */
  readonly needs?: readonly number[];
  /** How many local steps of the sender `needs` counts, if any. Only explanations read it, never the algorithm. */
  readonly localSteps?: number;
  /** Total order: the place that the sequencer gave it, from 1. */
  readonly position?: number;
};

export type Named = { readonly id: string; readonly text: string };
export type Local = { readonly isCounted: boolean };
export type Held = Named & { readonly awaited: string };

/** `S1.2` is the second broadcast of S1. */
export function idOf({ sender, number }: Pick<Post, 'sender' | 'number'>): string {
  return `${sender}.${number}`;
}

/** Whether the message at this place of a chat is a reply, and its question does not stand before it. */
export function lacksQuestion(chat: readonly Post[], place: number): boolean {
  const question = chat[place]?.replyTo;
  return question !== undefined && chat.findLastIndex((post, index) => index < place && idOf(post) === question) < 0;
}

export const messages = {
  Post: message<Post>({ tone: 'leading', caption: captionOf }),
  Relay: message<Post>({ tone: 'neutral', caption: ({ text }) => `relay ${text}`, routine: () => true }),
  /** To the sequencer. */
  Submit: message<Post>({ tone: 'seeking', caption: ({ text }) => `submit ${text}` }),
};

function captionOf({ text, needs, position }: Post): string {
  if (needs !== undefined) return `${text} ${clockText(needs)}`;
  return position === undefined ? text : `#${position} ${text}`;
}

export const steps = {
  broadcast: (who: ProcessId, { text }: Named) => `${who} broadcasts "${text}"`,
  hold: (who: ProcessId, { text, awaited }: Held) => `${who} holds "${text}" back, and waits for ${awaited}`,
  deliver: (who: ProcessId, { text }: Named) => `${who} delivers "${text}"`,
  local: (who: ProcessId, { isCounted }: Local) => `${who} takes a local step${isCounted ? ', and counts it' : ''}`,
};

export type Received = EventsOf<typeof messages>;
export const { send, step, stepOf, stepsIn, lastStep, lastSent, messageOf, payloadAt } = vocabularyOf(messages, steps);
