/** The messages that a scene shows at one moment. */

import { abridged, oneLine } from '../../../core/base/words.ts';
import type { Address, ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Flight, World } from '../../../core/sim/world.ts';
import { messageLabel } from '../../../story/message-labels.ts';
import { type NamedRun, withNames } from '../../../story/names.ts';
import { isNotable, isRoutine } from '../../../story/notable.ts';
import { type Hue, TONE_HUES } from '../../colors.ts';
import type { Run } from './content.ts';
import { areSeparated } from './partitions.ts';

export interface Message {
  readonly address: Address;
  readonly copy: number;
  readonly send: EventId;
  /** Its number on its link, from 1. */
  readonly number: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly type: string;
  readonly words: string;
  /** For a held message whose words do not fit. */
  readonly shortWords?: string;
  /** With `labels types`, its type: the label where the data do not fit beside it. */
  readonly bareType?: string | undefined;
  readonly hue: Hue;
  readonly isReply: boolean;
  readonly isRoutine: boolean;
  readonly sentAt: TrueTime;
  /** The time of its arrival or loss. */
  readonly arrivesAt: TrueTime;
  readonly waitsAt?: Flight['waitsAt'];
  /** It was sent into a partition, and ends there at this time. */
  readonly blockedAt?: TrueTime | undefined;
  readonly fate: 'under way' | 'arrived' | 'lost';
}

const LONGEST_WORDS = 24;
/** The maximum number of events to search backwards from the playhead. */
const MAX_LOOKBACK = 600;

export function wordsOfMessage({ protocol, scenario, trace }: Run, named: NamedRun, send: EventId): string {
  const type = trace.word(send);
  const caption = protocol.sceneCaption?.(send, { scenario, trace }) ?? protocol.caption(type, payloadOf(trace, send));
  return messageLabel(scenario, type, abridged(withNames(named, oneLine(abridged(caption))), LONGEST_WORDS));
}

/** The words of a message that is moved by hand. */
export function wordsOfHeld(run: Run, named: NamedRun, send: EventId): string {
  const words = wordsOfMessage(run, named, send);
  return run.protocol.heldCaption?.(words, payloadOf(run.trace, send)) ?? words;
}

export function messageUnderWay(
  run: Run,
  named: NamedRun,
  { send, copy, sentAt, arrivesAt, waitsAt, loss }: Flight,
): Message {
  const message = sent(run, named, send);
  // During a hold, even a heartbeat is a selectable move.
  const isRoutine = message.isRoutine && waitsAt !== 'link';
  const blockedAt =
    loss && areSeparated(run.scenario.faults, message.from, message.to, sentAt) ? loss.endsAt : undefined;
  const held = waitsAt === 'link' && {
    words: wordsOfHeld(run, named, send),
    shortWords: message.bareType ?? message.words,
  };
  return { ...message, ...held, isRoutine, blockedAt, copy, sentAt, arrivesAt, waitsAt, fate: 'under way' };
}

/** `end`: its arrival or loss, if it has had one. */
export function sentMessage(run: Run, named: NamedRun, send: EventId, end: EventId | undefined): Message {
  const { trace } = run;
  return {
    ...sent(run, named, send),
    copy: end === undefined ? 1 : Math.max(1, trace.copy(end)),
    sentAt: trace.at(send),
    arrivesAt: trace.at(end ?? send),
    fate: end === undefined ? 'under way' : trace.kind(end) === 'lost' ? 'lost' : 'arrived',
  };
}

function sent(run: Run, named: NamedRun, send: EventId) {
  const { trace, protocol } = run;
  const type = trace.word(send);
  const kind = protocol.messages.find((one) => one.type === type);
  return {
    address: trace.address(send),
    send,
    number: trace.number(send),
    from: trace.lanes[trace.from(send)] ?? '',
    to: trace.lanes[trace.to(send)] ?? '',
    type,
    words: wordsOfMessage(run, named, send),
    bareType: run.scenario.labels && type,
    hue: TONE_HUES[kind?.tone ?? 'neutral'],
    isReply: kind?.direction === 'reply',
    isRoutine: isRoutine(run, send),
  };
}

/** The time just before the last notable event, or undefined if there is no recent one. */
export function beforeLastChange(run: Run, world: World): TrueTime | undefined {
  for (let id = world.events - 1; id >= Math.max(0, world.events - MAX_LOOKBACK); id -= 1)
    if (isNotable(run, id)) return run.trace.at(id) > 0 ? run.trace.at(id) - 1 : undefined;
  return undefined;
}
