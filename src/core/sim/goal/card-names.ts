/** Adds the fields of cards to those that claims in code see, without taking a name from them. */

import type { ProcessId } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import type { Snapshot } from '../statechart/machine.ts';
import type { CardReaders } from './goal.ts';
import type { Fields } from './values.ts';

type FieldNames = ReadonlyMap<ProcessId, readonly string[]>;

export interface CardNames {
  /** The fields of each process. Clients have none. */
  readonly fields: FieldNames;
  /** Without the names that only cards have. */
  readonly basicFields: FieldNames;
  readonly cards: CardReaders;
  /** With quick readers for other fields, since a goal reads them after every step. */
  readonly readers: CardReaders;
}

export function cardNames(basic: FieldNames, keys: readonly string[], protocol: ProtocolDefinition): CardNames {
  const taken = new Set([...basic.values()].flat());
  const byProcess = <Value>(make: (id: ProcessId) => Value) => new Map([...basic.keys()].map((id) => [id, make(id)]));
  const cards = byProcess((id) => {
    const { fields = [], storedValue } = protocol.cardOf?.(id) ?? {};
    // A key called `term` does not hide the term.
    const isKey = (key: string) =>
      key !== '' && key !== 'role' && (!taken.has(key) || basic.keys().some((one) => stores(one, key, protocol)));
    const stored = storedValue
      ? keys.filter(isKey).map((key) => [key, (snapshot: Snapshot) => storedValue(snapshot, key)] as const)
      : [];
    return new Map([...stored, ...fields.filter(([name]) => !taken.has(name))]);
  });
  const fields = byProcess((id) => [...new Set([...(basic.get(id) ?? []), ...(cards.get(id)?.keys() ?? [])])]);
  // A stored key may have taken the name.
  const direct = (id: ProcessId) => protocol.cardOf?.(id).direct.filter(([name]) => !keys.includes(name)) ?? [];
  const readers = byProcess((id) => new Map([...direct(id), ...(cards.get(id) ?? [])]));
  return {
    fields,
    cards,
    readers,
    basicFields: byProcess((id) => fields.get(id)?.filter((name) => taken.has(name)) ?? []),
  };
}

/** Whether `initial` takes this name as one of any keys, and not as a field. */
function stores(id: ProcessId, key: string, protocol: ProtocolDefinition): boolean {
  return [key, `${key}2`].every((name) => protocol.parseInitial({ [name]: 'a' }, id).ok);
}

/** Computes every field of a card, so it is not for each step of a run. */
export function cardValues(cards: CardReaders, id: ProcessId, snapshot: Snapshot): Fields {
  return Object.fromEntries([...(cards.get(id) ?? [])].map(([name, read]) => [name, read(snapshot)]));
}
