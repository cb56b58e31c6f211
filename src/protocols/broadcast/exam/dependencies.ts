/** The causal order of messages, read from the members' deliveries alone. */

import { present } from '../../toolkit.ts';
import type { Post } from '../algorithm/messages.ts';
import type { GroupState } from './model.ts';

export interface Dependency {
  readonly cause: Post;
  readonly effect: Post;
}

/** A member delivers its own message at once, so the message depends on all that the member has delivered before. */
export function dependenciesIn({ members }: GroupState): readonly Dependency[] {
  return members.flatMap(({ id, delivered }) =>
    delivered.flatMap((effect, place) =>
      effect.sender === id ? delivered.slice(0, place).map((cause) => ({ cause, effect })) : [],
    ),
  );
}

export function isAcrossMembers({ cause, effect }: Dependency): boolean {
  return cause.sender !== effect.sender;
}

/** Whether the effect is delivered without the cause before it. */
export function isBrokenIn(delivered: readonly Post[], { cause, effect }: Dependency): boolean {
  const place = delivered.findIndex(({ text }) => text === effect.text);
  return place >= 0 && !delivered.slice(0, place).some(({ text }) => text === cause.text);
}

export function dependencyText({ cause, effect }: Dependency): string {
  return `${effect.sender} delivers ${cause.text} before it broadcasts ${effect.text}`;
}

/** These only look like dependencies: the cause had arrived before the broadcast, but was still held back. */
export function apparentDependenciesIn({ members, waits }: GroupState): readonly Dependency[] {
  const posts = members.flatMap(({ delivered }) => delivered);
  const named = (name: string) =>
    present(
      posts.find(({ text }) => text === name),
      name,
    );
  return waits.flatMap(({ held, meanwhile }) => meanwhile.map((own) => ({ cause: named(held), effect: named(own) })));
}

export function independenceText({ cause, effect }: Dependency): string {
  return `${effect.sender} still holds ${cause.text} back when it broadcasts ${effect.text}, so ${effect.text} does not depend on ${cause.text}.`;
}
