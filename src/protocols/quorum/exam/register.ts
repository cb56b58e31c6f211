/** What all exam models of quorums share: one register, its state, and the sentences of a solution. */

import type { HeldRun, ProcessId, Scenario, StateTable, TraceEvent } from '../../toolkit.ts';
import { joined, present } from '../../toolkit.ts';
import type { Entry } from '../algorithm/entry.ts';
import { isNewer } from '../algorithm/entry.ts';
import { messageOf, stepOf, stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';

export interface RegisterState {
  readonly readQuorum: number;
  readonly writesBack: boolean;
  readonly copies: readonly Copy[];
  /** The writes that have got their tags. */
  readonly entries: readonly Entry[];
  /** In the order of their calls. */
  readonly history: readonly Call[];
}

export interface Copy {
  readonly id: ProcessId;
  readonly entry: Entry | undefined;
}

/** An operation. Its times count the calls and answers before them. */
export interface Call {
  readonly client: ProcessId;
  readonly isWrite: boolean;
  /** undefined for a read that has not returned. */
  readonly value: string | undefined;
  readonly from: number;
  /** Infinity until it returns. */
  readonly to: number;
}

export const KEY = 'x';
export const NONE = 'none';
export const TAGS = 'A tag is written version.writer, and 1.C2 < 1.C3 < 2.C1. Versions count up from 1.';
export const NO_WRITE_BACK = 'There is no write-back and no repair.';

export function startWith(replicas: number, R: number, W: number, writeBack: boolean, clients = 4): string {
  return `quorum processes=${replicas} clients=${clients}\nset R=${R} W=${W} writeBack=${writeBack}`;
}

export function sizeOf(scenario: Scenario, quorum: 'R' | 'W'): number {
  return Number(scenario.options[quorum] ?? options[quorum].fallback);
}

export function describeRegister(start: Scenario): string {
  return `A register on N = ${start.processes.length} replicas starts empty, with R = ${sizeOf(start, 'R')} and W = ${sizeOf(start, 'W')}. A write first queries R replicas to choose its tag.`;
}

function tagText(entry: Entry | undefined): string {
  return entry ? `${entry.version}.${entry.writer}` : NONE;
}

export function taggedText(entry: Entry | null | undefined): string {
  return entry ? `${entry.value} (${tagText(entry)})` : NONE;
}

export function readRegister(run: HeldRun): RegisterState {
  const { scenario, trace } = run;
  const times = trace.operations.flatMap((one) => [one.invoke, one.return ?? Infinity]).sort((a, b) => a - b);
  return {
    readQuorum: sizeOf(scenario, 'R'),
    writesBack: scenario.options.writeBack === true,
    copies: scenario.processes.map((id) => ({ id, entry: run.stateOf(replica, id).entries.get(KEY) })),
    entries: stepsIn('version', trace).map(({ detail }) => detail.entry),
    history: trace.operations.map((one) => ({
      client: one.client,
      isWrite: one.op === 'write',
      value: one.value ?? (one.return === null ? undefined : String(one.result ?? NONE)),
      from: times.indexOf(one.invoke),
      to: one.return === null ? Infinity : times.indexOf(one.return),
    })),
  };
}

export function readsIn({ history }: RegisterState): readonly Call[] {
  return history.filter(({ isWrite }) => !isWrite);
}

export function entryOf({ entries }: RegisterState, value: string | undefined): Entry {
  return present(
    entries.find((one) => one.value === value),
    `write of ${value}`,
  );
}

export function tellTagOrder({ entries }: RegisterState): string {
  const rising = entries.toSorted((a, b) => (isNewer(a, b) ? 1 : -1));
  return `The tags of this run are ${rising.map(taggedText).join(' < ')}.`;
}

export function replicaTable({ copies }: RegisterState): StateTable {
  return {
    columns: [{ title: 'value' }, { title: 'tag' }],
    rows: copies.map(({ id, entry }) => ({ name: id, cells: [entry?.value ?? NONE, tagText(entry)] })),
  };
}

/** An open operation is marked, because its bar looks like that of the last one to return. */
export function historyTable({ history }: RegisterState): StateTable {
  const of = 2 * history.length - 1;
  return {
    columns: [{ title: 'value' }, { title: 'time' }],
    rows: history.map(({ client, isWrite, value, from, to }, place) => ({
      name: `${place + 1}. ${client} ${isWrite ? 'writes' : 'reads'}`,
      cells: [joined([value, to === Infinity && '(open)']), { from, to: Math.min(to, of), of }],
    })),
  };
}

export function tellRegister(event: TraceEvent): string | undefined {
  const sent = event.kind === 'send' ? messageOf(event) : undefined;
  if (sent?.type === 'Value') return `${event.process} reports ${taggedText(sent.payload.entry)}`;
  // An Ack that directly follows the receipt has no step `store` before it.
  if (sent?.type === 'Ack' && event.cause === event.id - 1)
    return `${event.process} finds the write no newer than its own value, and only acknowledges`;
  const step = stepOf(event);
  if (step?.name === 'version') return `So ${step.process} writes ${taggedText(step.detail.entry)}`;
  if (step?.name === 'store') return `${step.process} stores ${taggedText(step.detail.entry)}`;
  if (step?.name === 'write-back') return `${step.process} writes ${step.detail.entry.value} back`;
  if (step?.name === 'write') return `The write of ${step.detail.entry.value} is finished`;
  return step?.name === 'read' ? `The read returns ${step.detail.entry?.value ?? NONE}` : undefined;
}
