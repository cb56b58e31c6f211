/** Turns a moment's focus (the messages that its sentence is about) into arrows to draw. */

import * as strings from '#strings/scene.ts';
import type { World } from '../../../core/sim/world.ts';
import { fateOf } from '../../../story/find-messages.ts';
import { type FocusMessage, focusOf } from '../../../story/moments/focus.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { type NamedRun, withNames } from '../../../story/names.ts';
import type { Run } from './content.ts';
import { unreadIn } from './flights.ts';
import { type Message, messageUnderWay, sentMessage } from './messages.ts';
import { areSeparated } from './partitions.ts';

export interface FocusArrow extends Pick<FocusMessage, 'from' | 'to' | 'weight' | 'step' | 'tone' | 'mark'> {
  readonly words: string;
  /** `crashed`: the receiver was down or refused the message. `missing`: it is overdue. `silent`: it was never sent. */
  readonly fate: Message['fate'] | 'crashed' | 'missing' | 'silent';
  /** Undefined for a message that was never sent. */
  readonly message: Message | undefined;
  /** How far a message in flight has travelled, from 0 to 1. If absent, the whole arrow is dashed. */
  readonly progress?: number;
  /** The message arrived or was lost before the playhead. */
  readonly isPast?: boolean;
  /** The current sentence does not mention the message. It is drawn only because it is in flight. */
  readonly isUntold?: true;
  /** The message will be sent before the next redraw. Its arrow is hidden until it is sent. */
  readonly isUpcoming?: boolean;
  /** The number of messages that the arrow represents, if more than one. */
  readonly count?: number;
}

export function wordsOfArrow({ fate, words, mark }: FocusArrow): string {
  if (fate === 'lost') return strings.lostMessage(words);
  if (mark !== undefined) return strings.markedMessage(mark, words);
  return fate === 'missing' ? strings.lateMessage(words) : words;
}

/** Each arrow has its fate as of `world`. Held messages are skipped, because they are drawn as selectable moves. */
export function focusArrows(
  run: Run,
  named: NamedRun,
  moment: Moment | undefined,
  world: World,
): readonly FocusArrow[] {
  const { messages, silences } = focusOf(run, moment);
  const past = run.trace.prefix(world.events);
  const flights = [...world.undelivered, ...world.flights];
  const unread = unreadIn(world);
  const sent = messages.flatMap(({ send, isMissing, ...arrow }): FocusArrow[] => {
    if (send >= world.events) return [];
    const end = fateOf(past, send);
    const hasArrived = end !== undefined && past.kind(end) === 'receive';
    const flight = hasArrived ? undefined : flights.find((one) => one.send === send);
    if (flight?.waitsAt === 'link') return [];
    // A reliable link keeps a lost message at its sender, to send it again.
    const isLost = end !== undefined && flight?.waitsAt === 'sender';
    const message = flight && !isLost ? messageUnderWay(run, named, flight) : sentMessage(run, named, send, end);
    const isAtCrashed = end !== undefined && message.fate === 'lost' && ['crashed', 'refused'].includes(past.word(end));
    const fate = isAtCrashed ? 'crashed' : isMissing && message.fate === 'under way' ? 'missing' : message.fate;
    const isCutAt = (at: number) => areSeparated(run.scenario.faults, arrow.from, arrow.to, at);
    // A message that arrived before the link was cut is labelled as earlier, or it would seem to cross the cut.
    const isEarlier = hasArrived && isCutAt(moment?.at ?? 0) && !isCutAt(message.arrivesAt);
    const isUnread = fate === 'under way' && unread.some((one) => one.send === send);
    const worded = isEarlier ? strings.earlierMessage : isUnread ? strings.waitingMessage : String;
    return [{ ...arrow, words: worded(message.words), fate, message }];
  });
  const weight = sent.some((arrow) => arrow.weight === 'key') ? 'chain' : 'key';
  const silent = silences.map(({ from, to, words = strings.noMessage }): FocusArrow => {
    return { from, to, weight, step: undefined, words: withNames(named, words), fate: 'silent', message: undefined };
  });
  return [...sent, ...silent];
}
