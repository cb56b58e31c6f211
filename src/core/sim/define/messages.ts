/** Declares a protocol's messages and steps: their data types and their display text. */

import type { Json, ProcessId } from '../../model/scenario.ts';
import type { MessageKind, Tone } from '../protocol/presentation.ts';
import type { Effect } from '../statechart/actor.ts';
import type { ClockReading } from '../statechart/machine.ts';
import { send, step } from './effects.ts';

export interface MessageSpec<Payload extends Json = Json> {
  /** A short label for figures. Defaults to the type, split into words. */
  readonly title: string | undefined;
  readonly direction: 'request' | 'reply';
  readonly tone: Tone;
  /** A label that includes the payload, e.g. `append 5`. */
  caption(payload: Payload): string;
  /** Background traffic such as heartbeats, drawn faint. */
  routine(payload: Payload): boolean;
}

type MessageOptions<Payload extends Json> = Partial<MessageSpec<Payload>> & { readonly reply?: true };

/** A message that carries `Payload`. */
export function message<Payload extends Json>({ reply, ...spec }: MessageOptions<Payload> = {}): MessageSpec<Payload> {
  const direction = reply === true ? 'reply' : 'request';
  return { title: undefined, direction, tone: 'neutral', caption: () => '', routine: () => false, ...spec };
}

// biome-ignore lint/suspicious/noExplicitAny: each message has its own payload, and functions take it
export type MessageSpecs = Readonly<Record<string, MessageSpec<any>>>;

export type PayloadOf<Spec> = Spec extends MessageSpec<infer Payload> ? Payload : never;

/** The events that a process receives: a union with one member per message type. */
export type EventsOf<Messages extends MessageSpecs> = {
  [Type in keyof Messages & string]: {
    readonly type: Type;
    readonly from: ProcessId;
    readonly payload: PayloadOf<Messages[Type]>;
    /** The receiver's clock, if the protocol sets `readsClock`. */
    readonly reading?: ClockReading;
  };
}[keyof Messages & string];

/** `send`, typed by the protocol's messages. */
export type Send<Messages extends MessageSpecs> = <Type extends keyof Messages & string>(
  to: ProcessId,
  type: Type,
  payload: PayloadOf<Messages[Type]>,
) => Effect;

export function senderOf<Messages extends MessageSpecs>(_: Messages): Send<Messages> {
  return send;
}

/** Describes a step as a sentence. */
export type StepSpec<Detail extends StepDetail = StepDetail> = (process: ProcessId, detail: Detail) => string;
export type StepDetail = Readonly<Record<string, Json>>;

// biome-ignore lint/suspicious/noExplicitAny: each step has its own detail, and functions take it
export type StepSpecs = Readonly<Record<string, StepSpec<any>>>;

export type DetailOf<Spec> = Spec extends StepSpec<infer Detail> ? Detail : never;

/** A step whose sentence takes no detail needs none. */
type DetailArgument<Spec> = Spec extends (process: ProcessId) => string
  ? [detail?: StepDetail]
  : [detail: DetailOf<Spec>];

/** `step`, typed by the protocol's steps. */
export function stepperOf<Steps extends StepSpecs>(
  _: Steps,
): <Name extends keyof Steps & string>(name: Name, ...detail: DetailArgument<Steps[Name]>) => Effect {
  return step;
}

export function messageKinds(messages: MessageSpecs): readonly MessageKind[] {
  return Object.entries(messages).map(([type, { title = inWords(type), direction, tone }]) => ({
    type,
    title,
    direction,
    tone,
  }));
}

/** `AppendEntries` → `Append entries`. */
export function inWords(name: string): string {
  const words = name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replaceAll('-', ' ')
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
