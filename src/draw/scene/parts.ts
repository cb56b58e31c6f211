/** Building blocks for the scenes of protocols. */
import * as strings from '#strings/scene.ts';
import { abridged } from '../../core/base/words.ts';
import { operationText, resultText } from '../../core/model/trace/operation-text.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, Operation, OperationInput } from '../../core/model/trace/trace-event.ts';
import type { Card, Cell, CellStyle, Row } from '../../core/scene/scene.ts';
import type { ProcessState, World } from '../../core/sim/world.ts';

export type { Badge, Inbox, Phase, PhaseReader, Send, Tally } from '../../core/scene/phases.ts';
export type { Arc, Card, Cell, Group, Pointer, RoutingTable, Row, Scene } from '../../core/scene/scene.ts';

/** A card for each process. */
export function cardsOf({ processes }: World, cardOf: (process: ProcessState) => Card): Record<string, Card> {
  return Object.fromEntries(processes.map((process) => [process.id, cardOf(process)]));
}

/** An order for logs: the first process, which is the busiest, between the others. */
export function firstInMiddle(ids: readonly string[]): readonly string[] {
  return ids.slice(1).toSpliced(Math.floor((ids.length - 1) / 2), 0, ...ids.slice(0, 1));
}

/** A value in its own colour, as the cells of a row. There are none without a value. */
export function colored(value: string | null | undefined, style?: CellStyle): readonly Cell[] {
  return value == null ? [] : [{ text: value, color: value, style }];
}

/** A client's operation. `answer` is undefined until one has come. */
export interface ClientOperation extends OperationInput {
  readonly answer: Pick<Operation, 'result' | 'status'> | undefined;
}

/**
 * A card with a client's last operation and its status. `rowsOf` can describe the operation in the protocol's terms.
 */
export function clientCard(
  client: ProcessState,
  trace: Trace,
  rowsOf: (operation: ClientOperation | undefined) => readonly Row[] = operationRows,
): Card {
  const operation = lastOperation(client, trace);
  const rows = rowsOf(operation);
  if (operation === undefined) return { role: '', tone: 'neutral', rows };
  if (operation.answer?.status === 'ok') return { role: strings.done, tone: 'neutral', rows };
  if (operation.answer !== undefined) return { role: strings.failed, tone: 'fault', rows };
  // A client without a timer no longer waits.
  return client.timers.length > 0
    ? { role: strings.waits, tone: 'neutral', rows }
    : { role: strings.gaveUp, tone: 'fault', rows };
}

const LONGEST_REQUEST = 24;

function operationRows(operation: ClientOperation | undefined): readonly Row[] {
  if (operation === undefined) return [{ label: strings.request, value: null }];
  const { op, key, args, answer } = operation;
  if (args !== undefined) {
    const result = answer?.result == null ? '' : ` = ${resultText(answer.result)}`;
    return [{ label: strings.request, value: abridged(operationText(operation) + result, LONGEST_REQUEST) }];
  }
  if (op !== 'read') return [{ label: strings.writes, value: operationText(operation) }];
  return [
    {
      label: strings.reads,
      value: abridged(`${key}=${answer?.status === 'ok' ? (answer.result ?? strings.nothing) : '?'}`, LONGEST_REQUEST),
    },
  ];
}

/** The number of events per block of the backward search. */
const BLOCK = 256;

function lastOperation({ lane }: ProcessState, trace: Trace): ClientOperation | undefined {
  const ticks = trace.tickCount(lane);
  if (ticks === 0) return undefined;
  const isOwn = (id: EventId) => trace.lane(id) === lane;
  // Its last call is close to its last message.
  for (let end = trace.tick(lane, ticks) + BLOCK / 2; end > 0; end -= BLOCK) {
    const call = trace.calls(Math.max(0, end - BLOCK), end).findLast(isOwn);
    if (call === undefined) continue;
    const index = trace.subject(call);
    return { ...trace.asked(index), answer: trace.kind(call) === 'respond' ? trace.answered(index) : undefined };
  }
  return undefined;
}
