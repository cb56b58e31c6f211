/** The sentences about crash notices: who sends one, what it saves, and why none came. */
import { say } from '#say';
import type { AtStep, EventId, Occasion, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { eventsOfKind, fateOf, inMs, joined, msText, stateIn, withStatus } from '../../toolkit.ts';
import { believesNotice, type Detector, detector } from '../algorithm/detector.ts';
import type { About } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export function ofCrash({ who, event, past, scenario, world }: Occasion): Telling | undefined {
  if (!scenario.options.crashNotice) return undefined;
  const sends = noticesOf(event.id, past);
  if (sends.length === 0 && stateIn(detector, world(), who)?.crashOf !== 'machine') return undefined;
  const consequence = sends.length > 0 ? strings.scriptSends(who) : strings.machineDies(who);
  return {
    text: joined([strings.tellCrash(who), consequence]),
    consequence,
    title: strings.crashes(who),
    focus: { sends },
  };
}

export function ofNotice({ who, event, past, world, detail }: AtStep<About>, { timeout }: Detector): Telling {
  const subject = detail.process;
  const delay = inMs(event.at - past.at(past.cause(past.cause(event.id))), 0);
  const isDown = withStatus(world(), 'crashed', [subject]).length > 0;
  return {
    text: joined([
      strings.tellNotice(who, subject, say`<now>${delay}</now>`),
      isDown ? strings.noWait(msText(timeout)) : strings.restarted(subject),
    ]),
    title: strings.suspects(who, subject),
    weight: isDown ? 'key' : 'harm',
    despite: [believesNotice],
    focus: { chain: 1 },
  };
}

/** Why a timeout had to find this crash; undefined if the notice has arrived. */
export function whyNoNotice({ who, past, world, detail: { process } }: AtStep<About>): string | undefined {
  if (stateIn(detector, world(), process)?.crashOf === 'machine') return strings.noNoticeSent;
  const notice = lastNotice(process, who, past);
  if (notice === undefined) return undefined;
  const fate = fateOf(past, notice);
  if (fate === undefined) return strings.noticeLate;
  return past.kind(fate) === 'lost' ? strings.noticeLost : undefined;
}

function lastNotice(from: ProcessId, to: ProcessId, past: Trace): EventId | undefined {
  const crash = eventsOfKind(past, 'crash').findLast((id) => past.lanes[past.lane(id)] === from);
  return crash === undefined ? undefined : noticesOf(crash, past).find((id) => past.lanes[past.to(id)] === to);
}

/** The notices stand between a crash and its fault. */
function noticesOf(crash: EventId, past: Trace): readonly EventId[] {
  const sends: EventId[] = [];
  for (let id = past.next('send', past.cause(crash)); id < crash; id = past.next('send', id + 1)) sends.push(id);
  return sends;
}
