/** The record of homework as an LMS or a course page keeps it. */

import * as v from 'valibot';
import { readJson } from '../../../core/base/read-json.ts';
import { packCode } from '../../../core/scenario/link/packing.ts';
import { unpackCode } from '../../../core/scenario/link/unpacking.ts';
import { hash } from '../../../core/sim/randomness.ts';
import { type HomeworkRecord, recordSchema } from '../../tools/class-answers/stored-homework.ts';

/** SCORM 1.2 keeps 4,096 characters, and the state's version needs a few of them. */
const MAX_PLAIN_LENGTH = 4_080;

type State = Readonly<Record<string, unknown>>;

/** Long answers are packed. The address of many topics is long too, so a packed record has only its hash. */
export function stateOfRecord(address: string, record: HomeworkRecord): State {
  const plain = { [address]: record };
  return JSON.stringify(plain).length <= MAX_PLAIN_LENGTH
    ? plain
    : { [packedKey(address)]: packCode(JSON.stringify(record)) };
}

/** undefined if the state has no record of this homework, or a damaged one. */
export function recordInState(address: string, state: State): HomeworkRecord | undefined {
  const packed = state[packedKey(address)];
  const record = typeof packed === 'string' ? unpack(packed) : state[address];
  return v.is(recordSchema, record) ? record : undefined;
}

function packedKey(address: string): string {
  return `packed ${hash(0, address)}`;
}

function unpack(packed: string): unknown {
  const text = unpackCode(packed);
  const json = text.ok ? readJson(text.value) : text;
  return json.ok ? json.value : undefined;
}
