/** The moments of the counter: what the server has in memory and on disk, and what the client was told. */
import type { EventId, Fault, Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { stateOf } from '../../../core/sim/define.ts';
import { payloadAt, stepOf, stepsIn } from '../algorithm/messages.ts';
import { counterProcess } from '../algorithm/process.ts';
import * as strings from '../strings.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const [server = '', client = ''] = scenario.processes;
  const disk = () => counters(world()).server?.disk.count ?? 0;
  const isWiped = () => scenario.faults.some(({ kind, at }) => kind === 'wipe' && at === event.at);
  if (event.kind === 'crash' && event.process === server && !isWiped())
    return { text: strings.crashes(server, disk()), weight: 'key' };
  const isGone = () => scenario.model.process === 'crash-stop' && world().processes[0]?.status === 'crashed';
  if (event.kind === 'send') return ofRepetition(event, past, isGone);
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { count } = step.detail;
  switch (step.name) {
    case 'load': {
      if (event.at === 0) return { text: strings.keepsCount(server, client), title: strings.aCounter };
      const [text, title] = [strings.startsAgain(server, count), strings.restarts(server)];
      const lost = lostAt(step, past);
      const covers = (one: Fault) => (one.kind === 'crash' || one.kind === 'restart') && one.process === server;
      if (lost <= 0) return { text, title, covers, weight: 'key' };
      const fault = strings.additionsLost(lost);
      return { text: `${text} ${fault}`, title, covers, weight: 'harm', phrases: { fault } };
    }
    case 'add':
      return step.detail.written
        ? { text: strings.writesThenAnswers(server, count), title: strings.writeThenReply }
        : { text: strings.answersFirst(server, count, disk()), title: strings.replyFirst };
    case 'flush':
      return { text: strings.writes(server, count), title: strings.lateWrite };
    case 'acknowledged': {
      const truth = truthBehind(step, past);
      if (truth === undefined) return undefined;
      return {
        text: strings.lies(server, truth, client, count),
        title: strings.falseCount,
        weight: 'harm',
        focus: { fault: { type: 'Added' } },
      };
    }
    default:
      return undefined;
  }
}

/** The state of the server, and that of its client. */
export function counters({ processes }: World) {
  const [server, client] = processes.map(({ snapshot }) => stateOf(counterProcess, snapshot));
  return { server, client };
}

/** How many acknowledged additions a restart does not find on the disk. */
export function lostAt(
  load: { readonly id: number; readonly detail: { readonly done: number } },
  trace: Trace,
): number {
  return (stepsIn('acknowledged', trace, { latest: 1, events: load.id })[0]?.detail.number ?? 0) - load.detail.done;
}

/** The server's true count, if the reply that the client has accepted names a higher one. */
export function truthBehind(
  answer: { readonly id: EventId; readonly detail: { readonly count: number } },
  trace: Trace,
): number | undefined {
  const send = trace.cause(trace.cause(answer.id));
  const truth = stepsIn('add', trace, { latest: 1, events: send })[0]?.detail.count;
  return truth !== undefined && answer.detail.count > truth ? truth : undefined;
}

/** The number of the last request that the client sent before the event `end`. */
export function lastRequest(trace: Trace, end: EventId = trace.length): number | undefined {
  for (let tick = trace.tickCount(1); tick > 0; tick -= 1) {
    const id = trace.tick(1, tick);
    if (id < end && trace.kind(id) === 'send') return payloadAt('Add', trace, id)?.number;
  }
  return undefined;
}

/** A request that is sent again, or a reply that counts nothing. */
function ofRepetition({ id, process = '' }: TraceEvent, past: Trace, isServerGone: () => boolean): Telling | undefined {
  const request = payloadAt('Add', past, id)?.number;
  if (request !== undefined && request === lastRequest(past, id))
    return isServerGone()
      ? { text: strings.asksInVain(past.lanes[0] ?? '', process), title: strings.aRetry }
      : { text: strings.asksAgain(process, request), title: strings.aRetry };
  const reply = payloadAt('Added', past, id)?.number;
  if (reply === undefined || past.steps('add', past.cause(id), id).length > 0) return undefined;
  return { text: strings.countsOnce(process, reply), title: strings.knownNumber };
}
