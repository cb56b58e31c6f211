import type { Value } from '../../language/expression.ts';
import type { Json, MessageFilter, ProcessId } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { follow, valueOfJson } from '../goal/values.ts';
import { type EventReader, matcherOf } from './selection.ts';

/** A message as it is sent. A replay has no trace to read it from. */
export interface Sent {
  readonly id: EventId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly number: number;
  readonly type: string;
  readonly payload: Json;
}

export function matchMessages({ type, places, tests, since }: MessageFilter): (sent: Sent) => boolean {
  const matches = matcherOf({ kind: undefined, name: type, places, tests }, SENT_READER);
  return (sent) => sent.id >= since && matches(sent);
}

/** Tests a message's payload or a step's detail. */
export function matchData(tests: MessageFilter['tests']): (payload: Json) => boolean {
  const matches = matcherOf({ kind: undefined, name: undefined, places: [], tests }, SENT_READER);
  return (payload) => matches({ payload });
}

const SENT_READER: EventReader<Partial<Sent>, Value> = {
  part: ({ type, from, to }, part) => (part === 'name' ? type : part === 'to' ? to : from),
  field({ payload }, path) {
    const json = follow(payload, path);
    return json === undefined ? undefined : valueOfJson(json);
  },
  operand: (value) => () => value,
};
