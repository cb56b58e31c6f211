/** The focus of a moment on the timeline, where each message also has the event at which it ends. */
import * as strings from '#strings/scene.ts';
import type { EventNote } from '../../core/sim/protocol/telling.ts';
import type { ProcessId } from '../../core/sim/scenario.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { fateOf } from '../../story/find-messages.ts';
import { type FocusMessage, focusOf } from '../../story/moments/focus.ts';
import type { Moment } from '../../story/moments/moment.ts';
import { withNames } from '../../story/names.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import type { Run } from '../scene/content.ts';
import { wordsOfMessage } from '../scene/messages.ts';

export interface LitMessage extends FocusMessage {
  readonly words: string;
  /** Its arrival or loss, which may come after the moment. */
  readonly end: EventId | undefined;
}

export interface Spotlight {
  readonly moment: Moment;
  readonly messages: readonly LitMessage[];
  readonly silences: readonly { readonly from: ProcessId; readonly to: ProcessId; readonly words: string }[];
  readonly notes: readonly EventNote[];
  /** The part of the run that must be in view. */
  readonly span: TimeSpan;
}

export function spotlightOf(run: Run, moment: Moment): Spotlight {
  const { trace } = run;
  const focus = focusOf(run, moment);
  const near = trace.prefix(trace.countAt(moment.at + 2 * trace.longestFlight));
  const messages = focus.messages.map((message) => ({
    ...message,
    words: wordsOfMessage(run, run, message.send),
    end: fateOf(near, message.send),
  }));
  const notes = (moment.focus?.notes ?? []).map((note) => ({ ...note, words: withNames(run, note.words) }));
  const events = [
    ...messages.filter(({ weight }) => weight !== 'sibling').flatMap(({ send, end = send }) => [send, end]),
    ...notes.map(({ event }) => event),
  ];
  const times = [moment.at, ...events.map((event) => trace.at(event))];
  return {
    moment,
    messages,
    silences: focus.silences.map((one) => ({ ...one, words: withNames(run, one.words ?? strings.noMessage) })),
    notes,
    span: { from: Math.min(...times), to: Math.max(...times) },
  };
}

/** A note such as "concurrent" could answer an open question. */
export function withoutNotes(spotlight: Spotlight): Spotlight {
  return { ...spotlight, notes: spotlight.notes.map((note) => ({ ...note, words: '' })) };
}
