/** Sentences about the single events of a tape. */
import { say, type Words } from '#say';
import { abridged, count, joined, listOf } from '../../../core/base/words.ts';
import type { Fault, Json, TrueTime } from '../../../core/model/scenario.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import type { Telling } from '../../../core/sim/protocol/telling.ts';
import { isJsonList, isJsonObject, stringifyExact } from '../exact-json.ts';
import { isCut } from '../faults.ts';
import { isClient } from '../settings.ts';
import { operationText } from '../workloads/operation-text.ts';
import type { TestOperation } from '../workloads/workload.ts';
import { endsOf, type Replayed } from './replayed.ts';

const MAX_NAMED = 4;
const MAX_VALUE_LENGTH = 10;

/** The sentence for an event that is not a moment of the story. */
export function tellDetail({ trace, endedBy, tape }: Replayed, event: EventId): Telling | undefined {
  const operation = endedBy.get(event);
  if (operation !== undefined) return { ...tellOperation(operation), weight: 'detail' };
  const kind = trace.kind(event);
  if (kind === 'lost')
    return { ...tellLoss(trace, event, `"${captionAt(trace, trace.cause(event))}"`), weight: 'detail' };
  if (['fault', 'crash', 'restart', 'pause', 'resume'].includes(kind)) return tellFaults(tape.faults, trace.at(event));
  if (kind !== 'receive') return undefined;
  const { from, to } = endsOf(trace, event);
  if (isClient(to) || trace.word(event) === 'init') return undefined;
  return {
    text: say`${to} receives "${captionAt(trace, event)}" from ${from}.`,
    weight: 'detail',
    focus: { chain: 1 },
  };
}

export function tellOperation(operation: TestOperation, shown: string = operationText(operation)): Telling {
  const { client, node, f, status } = operation;
  const text = abridged(shown, 110);
  const focus = { chain: 1, effects: false };
  if (status === 'ok') return { text: say`${node} answers ${client}: ${text}.`, title: `${f} at ${node}`, focus };
  return {
    text: say`A request from ${client} to ${node} is not confirmed: ${text}.`,
    title: `${f} ${status === 'fail' ? 'fails' : 'unconfirmed'}`,
    focus,
  };
}

export function tellLoss(trace: Trace, loss: EventId, content: Words): Telling {
  const { from, to } = endsOf(trace, loss);
  const reason = trace.word(loss);
  const why =
    reason === 'cut' ? say`the link is cut` : reason === 'crashed' ? say`${to} is down` : say`the network drops it`;
  return {
    text: say`${from} sends ${content} to ${to}, but ${why}, so <fault>the message is lost</fault>.`,
    title: 'Message lost',
    focus: { chain: 1 },
  };
}

/** One step of the nemesis can be many faults. undefined leaves a single fault to the lab's usual sentence. */
export function tellFaults(faults: readonly Fault[], at: TrueTime): Telling | undefined {
  const begun = faults.filter((fault) => fault.at === at);
  const ended = faults.filter((fault) => endOf(fault) === at);
  const nodes = (some: readonly Fault[], kind: Fault['kind']) =>
    some.flatMap((fault) => (fault.kind === kind && 'process' in fault ? fault.process : []));
  const action = (verb: string, some: readonly string[], title: string, more = '') =>
    some.length === 0 ? [] : [{ text: say`The test ${verb} ${namesOf(some)}${more}.`, title }];
  const remains = faults.some((fault) => isCut(fault) && fault.at <= at && (endOf(fault) ?? Infinity) > at);
  const healed = remains ? 'Some links work again, but others are cut.' : 'The network is connected again.';
  const parts = [
    ...(ended.some(isCut) ? [{ text: healed, title: 'Partition ends' }] : []),
    ...tellCuts(begun.filter(isCut)),
    ...action('kills', nodes(begun, 'crash'), 'Crash'),
    ...action('pauses', nodes(begun, 'pause'), 'Pause'),
    ...action('restarts', [...nodes(ended, 'crash'), ...nodes(begun, 'restart')], 'Restart', ', with empty memory'),
    ...action('resumes', nodes(ended, 'pause'), 'Pause ends'),
  ];
  return parts[0] && { text: joined(parts.map(({ text }) => text)), title: parts[0].title, focus: { effects: false } };
}

function tellCuts([first, ...more]: readonly Fault[]): readonly Telling[] {
  const title = 'Partition';
  if (more.length > 0)
    return [{ text: 'A partition cuts several links, so some nodes cannot reach each other directly.', title }];
  if (first?.kind !== 'partition') return [];
  return [{ text: say`A partition separates ${first.groups.map(namesOf).join(' from ')}.`, title }];
}

export function namesOf(nodes: readonly string[]): string {
  if (nodes.length <= MAX_NAMED) return listOf(nodes);
  return listOf([...nodes.slice(0, MAX_NAMED - 1), count(nodes.length - MAX_NAMED + 1, 'other')]);
}

/** A message's type, and its only value if that is short: `broadcast 7`. */
export function captionOf(type: string, body: Json): string {
  if (!isJsonObject(body)) return type;
  const { type: _, msg_id, in_reply_to, $abridged, ...fields } = body;
  const [value, ...more] = Object.values(fields);
  if (value === undefined || more.length > 0 || isJsonObject(value)) return type;
  if (isJsonList(value) && value.length > MAX_VALUE_LENGTH) return type;
  const text = stringifyExact(value);
  return text.length > MAX_VALUE_LENGTH ? type : `${type} ${text}`;
}

export function captionAt(trace: Trace, message: EventId): string {
  return captionOf(trace.word(message), payloadOf(trace, message));
}
