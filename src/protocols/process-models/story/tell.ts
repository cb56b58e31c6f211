/** The moments of the counter: what the server has in memory and on disk, and what the client was told. */
import { say } from '#say';
import type { AtArrival, AtEvent, AtStep, Fault, Occasion, Telling } from '../../toolkit.ts';
import { narration } from '../../toolkit.ts';
import { type Counted, type Loaded, lastSent, type messages, payloadAt, type steps } from '../algorithm/messages.ts';
import { isNew, writesFirst } from '../algorithm/process.ts';
import * as strings from '../strings.ts';
import { counters, lostAt, truthBehind } from './counts.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    load: ofLoad,
    add: (at) =>
      at.detail.written
        ? { text: strings.writesThenAnswers(at.who, at.detail.count), title: strings.writeThenReply }
        : {
            text: strings.answersFirst(at.who, at.detail.count, onDisk(at)),
            title: strings.replyFirst,
            despite: [writesFirst],
          },
    flush: ({ who, detail }) => ({ text: strings.writes(who, detail.count), title: strings.lateWrite }),
    acknowledged: ofAnswer,
  },
  arrivals: { Add: ofKnownRequest },
  events: { crash: ofCrash, send: ofRetry },
});

function onDisk({ world }: Occasion): number {
  return counters(world()).server?.disk.count ?? 0;
}

function ofCrash(at: Occasion): Telling | undefined {
  const { who, event, scenario } = at;
  const isWiped = scenario.faults.some((fault) => fault.kind === 'wipe' && fault.at === event.at);
  return who !== scenario.processes[0] || isWiped
    ? undefined
    : { text: strings.crashes(who, onDisk(at)), weight: 'key' };
}

function ofLoad({ who, event, scenario, past, detail }: AtStep<Loaded>): Telling {
  if (event.at === 0) return { text: strings.keepsCount(who, scenario.processes[1] ?? ''), title: strings.aCounter };
  const text = strings.startsAgain(who, detail.count);
  const title = strings.restarts(who);
  const lost = lostAt({ id: event.id, detail }, past);
  const covers = (one: Fault) => (one.kind === 'crash' || one.kind === 'restart') && one.process === who;
  if (lost <= 0) return { text, title, covers, weight: 'key' };
  const fault = strings.additionsLost(lost);
  return { text: say`${text} <fault>${fault}</fault>`, title, covers, assumes: [isNew], plain: text, weight: 'harm' };
}

function ofAnswer({ who, event, scenario, past, detail }: AtStep<Counted>): Telling | undefined {
  const truth = truthBehind({ id: event.id, detail }, past);
  if (truth === undefined) return undefined;
  const text = strings.lies(scenario.processes[0] ?? '', truth, who, detail.count);
  return { text, title: strings.falseCount, weight: 'harm', focus: { fault: { type: 'Added' } } };
}

function ofKnownRequest({ who, payload, decided }: AtArrival<Pick<Counted, 'number'>>): Telling | undefined {
  if (decided(isNew)?.result !== false) return undefined;
  return { text: strings.countsOnce(who, payload.number), title: strings.knownNumber, rule: isNew };
}

function ofRetry({ who, event, scenario, past, world }: AtEvent<'send'>): Telling | undefined {
  const request = payloadAt('Add', past, event.id)?.number;
  if (request === undefined || request !== lastSent('Add', past, ({ send }) => send < event.id)?.payload.number)
    return undefined;
  const isGone = scenario.model.process === 'crash-stop' && world().processes[0]?.status === 'crashed';
  return { text: isGone ? strings.asksInVain(event.to, who) : strings.asksAgain(who, request), title: strings.aRetry };
}
