/** Each client above its server: all that the client knows, and what really happened to its request. */
import type { Card, EventId, ProcessId, ProcessState, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, fateOf, msText, stateOf } from '../../toolkit.ts';
import { type Client, client, givesUp } from '../algorithm/client.ts';
import { lastSent, type Report, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import * as strings from '../strings.ts';

export function scene(world: World, { scenario: { clients, processes, workload }, trace }: RunSoFar): Scene {
  const key = workload[0]?.key ?? 'x';
  const notes = world.processes.flatMap(({ id, snapshot }) => {
    const state = stateOf(client, snapshot);
    const note = state && noteOf(id, state, trace);
    return note ? { server: state.server, note } : [];
  });
  return {
    layout: processes.length > 2 ? { rows: [clients, processes] } : { columns: [clients, processes] },
    cards: cardsOf(world, (process) => {
      const caller = stateOf(client, process.snapshot);
      if (caller !== undefined) return callerCard(caller, process, trace);
      const { values = {} } = stateOf(server, process.snapshot) ?? {};
      const rows = [{ label: key, value: Object.hasOwn(values, key) ? values[key] : null, stable: true }];
      return { role: '', tone: 'neutral', rows, note: notes.find((one) => one.server === process.id)?.note };
    }),
  };
}

/** The reply to a write only confirms it. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const isWrite =
    trace.word(send) === 'Reply' && stepsIn('apply', trace, { events: send, latest: 1 })[0]?.detail.op === 'write';
  return isWrite ? strings.replyToWrite : undefined;
}

/** About the client's latest request, if that has timed out. */
function reportOf(id: ProcessId, { request }: Client, trace: Trace): Report | undefined {
  return stepsIn('report', trace, { process: id, latest: 1 }).find(({ detail }) => detail.request === request)?.detail;
}

function callerCard(state: Client, process: ProcessState, trace: Trace): Card {
  const card = clientCard(process, trace);
  const report = reportOf(process.id, state, trace);
  if (report !== undefined) {
    const note = (report.outcome === 'failed' ? strings.noteFailure : strings.noteUnknown)(msText(state.timeout));
    return { ...card, role: strings.timedOut, tone: 'seeking', note };
  }
  if (card.tone !== 'seeking' && card.tone !== 'fault') return card;
  const note = process.status === 'up' && !givesUp(state) ? strings.hasNoTimeout : undefined;
  return { ...card, role: strings.waits, tone: 'seeking', note };
}

/** What the client cannot know about its latest request. A client without a timeout never reports it. */
function noteOf(id: ProcessId, state: Client, trace: Trace): string | undefined {
  const isReported = reportOf(id, state, trace) !== undefined;
  if (!isReported && givesUp(state)) return undefined;
  const applied = stepsIn('apply', trace, { process: state.server, latest: 2 * trace.lanes.length }).find(
    ({ detail }) => detail.client === id && detail.request === state.request,
  );
  const send = applied ? trace.next('send', applied.id) : lastSent('Request', trace, ({ from }) => from === id)?.send;
  const fate = send === undefined ? undefined : fateOf(trace, send);
  if (fate === undefined || trace.kind(fate) !== 'lost')
    return isReported ? (applied ? strings.replyLate : strings.notExecuted) : undefined;
  if (applied) return strings.replyLost;
  if (trace.word(fate) === 'overflow') return strings.notExecuted;
  return trace.word(fate) === 'crashed' ? strings.foundDown : strings.requestLost;
}
