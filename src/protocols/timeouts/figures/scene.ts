/** Each client above its server: all that the client knows, and what really happened to its request. */
import { msText } from '../../../core/base/words.ts';
import {
  type EventId,
  type ProcessState,
  type RunSoFar,
  stateOf,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { type Card, cardsOf, clientCard, type Scene } from '../../../draw/scene/parts.ts';
import { client } from '../algorithm/client.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import * as strings from '../strings.ts';

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const { clients, processes, workload } = scenario;
  const silences = world.processes.flatMap((process) => silenceOf(process, trace) ?? []);
  const key = workload[0]?.key ?? 'x';
  return {
    layout: processes.length > 2 ? { rows: [clients, processes] } : { columns: [clients, processes] },
    cards: cardsOf(world, (process) => {
      const state = stateOf(server, process.snapshot);
      const silence = silences.find((one) => one.client === process.id || one.server === process.id);
      if (state === undefined) return waitingCard(process, silence, trace, scenario.flaws.includes('wait-for-ever'));
      const rows = [{ label: key, value: Object.hasOwn(state.values, key) ? state.values[key] : null, stable: true }];
      return {
        role: '',
        tone: 'neutral',
        rows,
        note: silence ? noteOf(silence, trace, clients.length) : stuckNote(process, world, { scenario, trace }),
      };
    }),
  };
}

/** The reply to a write only confirms it. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const isWrite =
    trace.word(send) === 'Reply' && stepsIn('apply', trace, { events: send, latest: 1 })[0]?.detail.op === 'write';
  return isWrite ? strings.replyToWrite : undefined;
}

type Silence = NonNullable<ReturnType<typeof silenceOf>>;

/** A client's latest request, if it has timed out. */
function silenceOf({ id, lane, snapshot }: ProcessState, trace: Trace) {
  const state = stateOf(client, snapshot);
  if (state === undefined) return undefined;
  const report = stepsIn('report', trace, { process: id, latest: 1 })[0]?.detail;
  return report?.request === state.request
    ? { ...report, client: id, lane, server: state.server, timeout: state.timeout }
    : undefined;
}

function waitingCard(process: ProcessState, silence: Silence | undefined, trace: Trace, hasNoTimeout: boolean): Card {
  const card = clientCard(process, trace);
  if (silence === undefined) {
    // It may wait without a timer.
    const isWaiting = card.tone === 'seeking' || card.tone === 'fault';
    return isWaiting
      ? {
          ...card,
          role: strings.waits,
          tone: 'seeking',
          note: process.status === 'up' && hasNoTimeout ? strings.hasNoTimeout : undefined,
        }
      : card;
  }
  const isGuess = silence.outcome === 'failed';
  const note = (isGuess ? strings.noteFailure : strings.noteUnknown)(msText(silence.timeout));
  return { ...card, role: strings.timedOut, tone: 'seeking', note };
}

/** What the client cannot know. */
function noteOf(silence: Silence, trace: Trace, clients: number): string {
  const applied = stepsIn('apply', trace, { process: silence.server, latest: 2 * clients });
  const done = applied.find(({ detail }) => detail.client === silence.client && detail.request === silence.request);
  if (done !== undefined) return lossOf(trace.next('send', done.id), trace) ? strings.replyLost : strings.replyLate;
  const loss = lossOf(lastSend(silence.lane, trace), trace);
  if (loss === undefined) return strings.notExecuted;
  return loss === 'crashed' ? strings.foundDown : strings.requestLost;
}

/** A client without a timeout never reports its request. */
function stuckNote({ id }: ProcessState, { processes }: World, { scenario, trace }: RunSoFar): string | undefined {
  if (!scenario.flaws.includes('wait-for-ever')) return undefined;
  const isLost = processes.some(
    ({ lane, snapshot }) =>
      stateOf(client, snapshot)?.server === id &&
      trace.tickCount(lane) > 0 &&
      lossOf(lastSend(lane, trace), trace) === 'crashed',
  );
  return isLost ? strings.foundDown : undefined;
}

function lastSend(lane: number, trace: Trace): EventId {
  let tick = trace.tickCount(lane);
  while (tick > 1 && trace.kind(trace.tick(lane, tick)) !== 'send') tick -= 1;
  return trace.tick(lane, tick);
}

/** Why the message was lost, if no copy of it has arrived. */
function lossOf(send: EventId, trace: Trace): string | undefined {
  const first = (kind: 'lost' | 'receive') => {
    for (let id = trace.next(kind, send); id < trace.length; id = trace.next(kind, id + 1))
      if (trace.cause(id) === send) return id;
    return undefined;
  };
  const lost = first('receive') === undefined ? first('lost') : undefined;
  return lost === undefined ? undefined : trace.word(lost);
}
