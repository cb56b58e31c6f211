/** Messages and timers in the words of the picture. */

import type { Words } from '#say';
import * as work from '#strings/work.ts';
import * as strings from '#strings/world.ts';
import { abridged, timeText } from '../../core/base/words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { payloadOf } from '../../core/model/trace/payload.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { inWords } from '../../core/sim/define/messages.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { endsOf, sendsOf } from '../find-messages.ts';
import { messageLabel } from '../message-labels.ts';

export function captionOf({ trace, protocol, scenario }: Simulation, send: EventId): string {
  const past = { scenario, trace: trace.prefix(trace.countAt(trace.at(send))) };
  return abridged(
    protocol.sceneCaption?.(send, past) || protocol.caption(trace.word(send), payloadOf(trace, send)),
    40,
  );
}

/** `“vote?” from S1 to S2`. */
export function messageOf(run: Simulation, send: EventId): Words {
  const { from, to } = endsOf(run.trace, send);
  const caption = captionOf(run, send);
  // Add the type to the caption "nothing", because 'The message “nothing” is lost' would be confusing.
  return strings.message(caption === 'nothing' ? `${inWords(run.trace.word(send))}: ${caption}` : caption, from, to);
}

/** Like `messageOf`, but for a label beside the picture. It includes the message's type if the picture's labels do. */
export function labelOfMessage(run: Simulation, send: EventId): Words {
  if (!run.scenario.labels) return messageOf(run, send);
  const { from, to } = endsOf(run.trace, send);
  return strings.message(messageLabel(run.scenario, run.trace.word(send), captionOf(run, send)), from, to);
}

/** The receivers of this message and of the rest of its broadcast. */
export function receiversOf(run: Simulation, send: EventId): readonly ProcessId[] {
  const sends = sendsOf(run.trace, send).filter((one) => captionOf(run, one) === captionOf(run, send));
  return [...new Set(sends.map((one) => endsOf(run.trace, one).to))];
}

export function timerWords({ protocol }: Simulation, timer: string): string {
  return protocol.timers.find(({ name }) => name === timer)?.title ?? timer;
}

export function tellLost(run: Simulation, lost: EventId): Words {
  const { trace } = run;
  const time = timeText(trace.at(lost));
  const message = messageOf(run, trace.cause(lost));
  const reason = trace.word(lost);
  if (reason === 'crashed') return work.lostAtCrashed(time, message, endsOf(trace, lost).to);
  if (reason === 'overflow') return work.lostAtFullQueue(time, message, endsOf(trace, lost).to);
  return (reason === 'cut' ? work.lostOnCut : reason === 'loss' ? work.lostByChance : work.lost)(time, message);
}
