/** What a goal can name in a scenario. */

import { own } from '../../base/own.ts';
import type { Json, ProcessId, Scenario } from '../../model/scenario.ts';
import type { LossReason } from '../../model/trace/trace-event.ts';
import { rulesOf } from '../../rules/listing.ts';
import { newRecord } from '../engine/process-record.ts';
import { promptsOf } from '../protocol/runtime.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { WIPED } from '../selection/read-selection.ts';
import { delaysOf } from '../statechart/chart-nodes.ts';
import type { Snapshot } from '../statechart/machine.ts';
import { type CardNames, cardNames, cardValues } from './card-names.ts';
import { type CardReaders, DOWN, type EVENT_WORDS } from './goal.ts';
import { type KnownWords, knownWords, quotedIn } from './known-words.ts';
import type { Fields } from './values.ts';

export interface GoalNames extends CardNames {
  readonly clients: readonly ProcessId[];
  /** Each process without an initial state. Empty for code, whose fields may change their types. */
  readonly starts: ReadonlyMap<ProcessId, Fields>;
  readonly words: KnownWords;
  /** Only queries can ask about these. */
  readonly ids: Readonly<Record<'claim' | 'situation' | 'rule' | 'flaw', readonly string[]>>;
  /** See `roleNames`. */
  readonly roleNames: readonly string[];
  /** undefined, here and below, where any name may occur, as in code. */
  readonly roles: readonly string[] | undefined;
  readonly events: Readonly<Record<(typeof EVENT_WORDS)[number], readonly string[] | undefined>>;
}

const live = new WeakMap<Snapshot, Fields>();

/** One field as a goal sees it. A key that is not yet written is `none`. */
export function fieldValue(
  { protocol, cards }: { readonly protocol: ProtocolDefinition; readonly cards: CardReaders },
  id: ProcessId,
  snapshot: Snapshot,
  isUp: boolean,
  field: string,
): Json {
  if (!isUp && field === 'role') return DOWN;
  const read = cards.get(id)?.get(field);
  return read ? read(snapshot) : (own(visibleFields(protocol, snapshot, isUp), field) ?? null);
}

/** The fields that both goals and claims in code see. */
export function visibleFields(protocol: ProtocolDefinition, snapshot: Snapshot, isUp: boolean): Fields {
  if (!isUp) return { ...protocol.fieldsOf?.(snapshot), ...protocol.initialOf?.(snapshot, false), role: DOWN };
  const fields = live.get(snapshot) ?? {
    role: protocol.describe(snapshot).role,
    ...protocol.fieldsOf?.(snapshot),
    ...protocol.initialOf?.(snapshot),
  };
  live.set(snapshot, fields);
  return fields;
}

export function goalNames(scenario: Scenario, protocol: ProtocolDefinition): GoalNames {
  const { processes, clients, workload, initial } = scenario;
  const keys = [...new Set([...workload.map(({ key }) => key), ...Object.values(initial).flatMap(Object.keys)])];
  const fieldsOf = (id: ProcessId) => {
    const first = visibleFields(protocol, firstSnapshot(scenario, protocol, id), true);
    // A store gets a field for each key that is written.
    const stored = keys.filter((key) => key !== '' && protocol.parseInitial({ [key]: 'a' }, id).ok);
    return [id, [...new Set([...Object.keys(first), ...stored])]] as const;
  };
  const named = cardNames(new Map(processes.map(fieldsOf)), keys, protocol);
  const startOf = (id: ProcessId) => {
    const first = firstSnapshot({ ...scenario, initial: {} }, protocol, id);
    return [id, { ...visibleFields(protocol, first, true), ...cardValues(named.cards, id, first) }] as const;
  };
  const isCode = protocol.anyOrder !== undefined;
  const types = protocol.messages.map(({ type }) => type);
  const operations = [...protocol.operations, ...(protocol.ownOperations ?? []).map(({ op }) => op)];
  const timers = [...protocol.timers, ...processes.flatMap((id) => promptsOf(protocol, id, processes))];
  // Some protocols let `trigger` fire only a part of their timers.
  const delays = processes.flatMap((id) => delaysOf(protocol.machineOf?.(id) ?? protocol.machines.process));
  return {
    clients,
    ...named,
    starts: new Map(isCode ? [] : processes.map(startOf)),
    words: knownWords(scenario, protocol),
    ids: {
      claim: idsOf(protocol.monitors),
      situation: idsOf(protocol.situations),
      rule: idsOf(rulesOf(protocol)),
      flaw: idsOf(protocol.flaws),
    },
    roleNames: roleNames(protocol, scenario.code?.text),
    roles: isCode ? undefined : [...protocol.roles.map(({ id }) => id), DOWN],
    events: {
      step: protocol.stepNames,
      send: types,
      receive: types,
      timer: [...new Set([...timers.map(({ name }) => name), ...delays])],
      crash: [],
      restart: [WIPED],
      lost: ['loss', 'cut', 'dropped', 'crashed', 'refused', 'overflow'] satisfies LossReason[],
      pause: [],
      resume: [],
      operation: operations,
      respond: operations,
    },
  };
}

function idsOf(all: readonly { readonly id: string }[]): readonly string[] {
  return all.map(({ id }) => id);
}

export function firstSnapshot(scenario: Scenario, protocol: ProtocolDefinition, id: ProcessId): Snapshot {
  return newRecord(scenario, protocol, id, scenario.processes.indexOf(id)).snapshot;
}

/** The words that can stand for a process by its role. Code may compute a role from any of its texts. */
export function roleNames({ roles, anyOrder }: ProtocolDefinition, code: string | undefined): readonly string[] {
  const texts = anyOrder === undefined ? [] : quotedIn(code).filter((word) => !/^.?\d*$/.test(word));
  return [...roles.map(({ id }) => id), ...texts, DOWN];
}
