/** Tells a handler of an algorithm that has no sentences of its own: its cause, its changes and its messages. */

import { list } from '#language';
import { asSaid, type Words } from '#say';
import * as strings from '#strings/moments.ts';
import * as scene from '#strings/scene.ts';
import { isSame } from '../../core/base/is-same.ts';
import { abridged, joined } from '../../core/base/words.ts';
import { payloadOf } from '../../core/model/trace/payload.ts';
import type { EventId, TraceEvent } from '../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Telling } from '../../core/sim/protocol/telling.ts';
import { endsOf, handlerOf, sendsOf } from '../find-messages.ts';

/** Finding the changed fields needs a replay, so only the first events of a run name them. */
const EVENTS_WITH_CHANGES = 2_000;
const MAX_CHANGES = 2;
const MAX_TYPES = 2;
const LONGEST_VALUE = 32;

/** `step`: the sentence of the event, if it is a step. It takes the place of the changed fields. */
export function tellHandler(simulation: Simulation, { id, process = '' }: TraceEvent, step?: Words): Telling {
  const { trace, protocol } = simulation;
  const sends = sendsOf(trace, id).filter((send) => !protocol.isRoutine?.(trace.word(send), payloadOf(trace, send)));
  const types = [...new Set(sends.map((send) => trace.word(send)))].slice(0, MAX_TYPES);
  const changes = step === undefined ? changesAt(simulation, id) : [];
  const fields = changes.map(({ name, value }) => `${name} = ${abridged(value, LONGEST_VALUE)}`).join(', ');
  const text = [
    causeText(simulation, handlerOf(trace, id), process),
    step ?? (fields && scene.nowHolds(fields)),
    ...types.map((type) => sentText(simulation, process, type, sends)),
  ];
  const told = { text: joined(text), focus: { chain: 1 } };
  if (step !== undefined) return told;
  // A message that sets off a broadcast usually begins the next phase.
  const weight = trace.kind(id) === 'receive' && sends.length > types.length ? 'key' : 'turn';
  if (sends[0] !== undefined) {
    const type = trace.word(sends[0]);
    const caption = protocol.caption(type, payloadOf(trace, sends[0]));
    const what = asSaid(told.text).data.some((label) => label.includes(type)) ? type : caption;
    return { ...told, title: strings.sendsType(process, what), weight };
  }
  const field = changes[0]?.name;
  if (field === undefined) return { ...told, title: `${process}: ${trace.word(id)}`, weight: 'detail' };
  return { ...told, title: strings.setsField(process, field) };
}

/** Tells a restart only if the code's `start` changes what was on disk. */
export function tellRestart(run: Simulation, { id, at, process = '' }: TraceEvent): Telling | undefined {
  const { trace, protocol } = run;
  if (at === 0 || !isOnlyHandler(run, id, trace.countAt(at - 1))) return undefined;
  const [before, after] = [at - 1, at].map((time) => {
    const state = passingWorld(run, time).processes[trace.lane(id)];
    return state && protocol.initialOf?.(state.snapshot, false);
  });
  const change = firstChange(before, after, []);
  return change && { text: strings.restartChanges(process, ...change), weight: 'key' };
}

function firstChange(before: unknown, after: unknown, path: readonly string[]): [string, string, string] | undefined {
  if (isSame(before, after)) return undefined;
  const isRecord = (one: unknown) => one instanceof Object && !Array.isArray(one);
  const text = (one: unknown) => abridged(JSON.stringify(one ?? null), LONGEST_VALUE);
  if (!isRecord(before) || !isRecord(after)) return [path.join('.'), text(before), text(after)];
  return Object.keys({ ...Object(before), ...Object(after) })
    .map((key) => firstChange(Object(before)[key], Object(after)[key], [...path, key]))
    .find(Boolean);
}

/** The world knows only the last change that a process makes in an instant. It looks at the events from `first` on. */
function isOnlyHandler({ trace }: Simulation, handler: EventId, first: EventId): boolean {
  for (let id = first; id < trace.countAt(trace.at(handler)); id += 1)
    if (
      id !== handler &&
      trace.lane(id) === trace.lane(handler) &&
      ['receive', 'timer', 'crash'].includes(trace.kind(id))
    )
      return false;
  return true;
}

export function causeText(simulation: Simulation, handler: EventId, process: string): Words | undefined {
  const { trace } = simulation;
  if (handler < 0) return undefined;
  if (trace.kind(handler) === 'timer') return scene.timerFires(process, trace.word(handler));
  if (trace.kind(handler) !== 'receive') return undefined;
  return scene.receives(process, wordsOf(simulation, handler), endsOf(trace, handler).from);
}

function wordsOf({ protocol, trace }: Simulation, message: EventId): string {
  return `“${protocol.caption(trace.word(message), payloadOf(trace, message))}”`;
}

function sentText(simulation: Simulation, process: string, type: string, all: readonly EventId[]): Words {
  const sends = all.filter((send) => simulation.trace.word(send) === type);
  const [words = '', other] = new Set(sends.map((send) => wordsOf(simulation, send)));
  const receivers = [...new Set(sends.map((send) => endsOf(simulation.trace, send).to))];
  const to = receivers.length > 3 ? scene.processCount(receivers.length) : list(receivers);
  return scene.sends(process, other === undefined ? words : `“${type}”`, to);
}

function changesAt(simulation: Simulation, handler: EventId): readonly { name: string; value: string }[] {
  const { trace, protocol } = simulation;
  if (handler >= EVENTS_WITH_CHANGES) return [];
  const lane = trace.lane(handler);
  const at = trace.at(handler);
  if (!isOnlyHandler(simulation, handler, handler)) return [];
  const process = passingWorld(simulation, at).processes[lane];
  if (process === undefined) return [];
  const { facts, before } = protocol.describe(process.snapshot);
  const old = before?.() ?? [];
  return facts
    .filter(({ name, value }) => old.some((one) => one.name === name && one.value !== value))
    .slice(0, MAX_CHANGES);
}
