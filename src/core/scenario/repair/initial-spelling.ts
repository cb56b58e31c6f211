/** Reads the values of `initial` as people spell them, in the fields whose kind the protocol declares. */
import { own } from '../../base/own.ts';
import { quote, unknownWord } from '../../base/sentences.ts';
import type { Json, ProcessId } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { isNoneWord } from '../text/words.ts';

type Values = Readonly<Record<string, Json>>;

/** With null for `None`, and `S1` for `s1`. Values that make sense only as they were written stay so. */
export function respelled(
  values: Values,
  process: ProcessId,
  protocol: ProtocolDefinition,
  processes: readonly ProcessId[],
): Values {
  const isValid = (some: Values) => protocol.parseInitial(some, process).ok;
  const respell = (field: string, value: Json): Json => {
    const kind = own(protocol.initialKinds ?? {}, field);
    if (kind === undefined || typeof value !== 'string') return value;
    if (kind === 'list') return isNoneWord(value) && !isValid({ [field]: value }) ? [] : value;
    const named = kind === 'process' ? processNamed(value, processes) : undefined;
    return named ?? (isNoneWord(value) ? null : value);
  };
  const read = Object.fromEntries(Object.entries(values).map(([field, value]) => [field, respell(field, value)]));
  return isValid(read) || !isValid(values) ? read : values;
}

/** A warning for each process that the values name and the run lacks, and for a ballot in place of a value. */
export function initialWarnings(
  values: Values,
  { initialKinds = {} }: ProtocolDefinition,
  processes: readonly ProcessId[],
): readonly string[] {
  return Object.entries(values).flatMap(([field, value]) => {
    const kind = own(initialKinds, field);
    if (kind === 'optional' && typeof value === 'string' && /^\d+\.p\d+$/i.test(value))
      return `${field} holds the text ${quote(value)}, not a ballot`;
    // A list in place of a value is a ballot and that value.
    const hasBallot = kind === 'ballot' || (kind === 'optional' && Array.isArray(value));
    const name = hasBallot ? proposerOf(value) : kind === 'process' && value;
    if (typeof name !== 'string' || processes.includes(name)) return [];
    return `${field}: ${unknownWord(name, 'no process of this run', processes)}`;
  });
}

/** Ignores capitals, unless they tell two processes apart. */
export function processNamed(word: string, processes: readonly ProcessId[]): ProcessId | undefined {
  const alike = processes.filter((id) => id.toLowerCase() === word.toLowerCase());
  return alike.length === 1 ? alike[0] : alike.find((id) => id === word);
}

/** `P0` stands for an earlier proposer, and is not meant to be in the run. */
function proposerOf(ballot: Json): string | undefined {
  const [first] = Array.isArray(ballot) ? ballot : [ballot];
  const number = typeof first === 'object' ? undefined : /^\d+\.P?(0*[1-9]\d*)$/i.exec(String(first))?.[1];
  return number && `P${number}`;
}
