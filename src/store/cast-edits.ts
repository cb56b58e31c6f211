/** Edits that add and remove processes and clients. */

import type { Fault, ProcessId, Request } from '../core/model/scenario.ts';
import { withFittingOptions } from '../core/scenario/fitting-options.ts';
import { readAddress } from '../core/scenario/json/json-values.ts';
import { MAX_CLIENTS, MAX_PROCESSES } from '../core/scenario/limits.ts';
import { type Cast, namesOf, numbered, takesClients } from '../core/scenario/validate/cast.ts';
import { editWritten } from '../core/sim/as-written.ts';
import { withRules } from '../core/sim/changes/rule-changes.ts';
import { lettersOf } from '../core/sim/display-name.ts';
import { promptNamed, promptsOf } from '../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { endingOf, type Line, messagesIn, without } from '../core/sim/staging/lines.ts';
import { isUnresolved, REST } from '../core/sim/staging/written.ts';
import type { Edit } from './edits.ts';

/** For one kind of process, the next larger and the next smaller cast, where the protocol allows them. */
export interface Resizing {
  readonly larger: Cast | undefined;
  readonly smaller: Cast | undefined;
}

/** Processes whose ids have the same letters are of one kind. Clients come first. */
export function resizingsOf({ processes, clients }: Cast, protocol: ProtocolDefinition): readonly Resizing[] {
  const [min, max] = protocol.limits.processes;
  const isAllowed = (cast: Cast) =>
    cast.processes.length >= min &&
    cast.processes.length <= Math.min(max, MAX_PROCESSES) &&
    cast.clients.length <= MAX_CLIENTS &&
    !cast.clients.some((id) => cast.processes.includes(id)) &&
    protocol.checkCast?.(cast.processes, cast.clients) === undefined;
  const withClients = (count: number) => [{ processes, clients: numbered('C', count) }].find(isAllowed);
  const ofClients = {
    larger: takesClients(protocol) ? withClients(clients.length + 1) : undefined,
    smaller: clients.length > 0 ? withClients(clients.length - 1) : undefined,
  };
  // Some groups cannot have two members, so they go from one to three.
  const byOneOrTwo = (step: (ids: readonly ProcessId[]) => readonly ProcessId[]) =>
    [step(processes), step(step(processes))]
      .map((ids) => ({ processes: ids, clients }))
      .find((cast) => cast.processes.length !== processes.length && isAllowed(cast));
  const numberedIds = [...processes, ...(protocol.named?.(max) ?? [])].filter((id) => id !== lettersOf(id));
  const kinds = numberedIds.length > 0 ? [...new Set(numberedIds.map(lettersOf))] : ['S'];
  const ofProcesses = kinds.map((kind) => ({
    larger: byOneOrTwo((ids) => withAnother(kind, ids, protocol)),
    smaller: byOneOrTwo((ids) => ids.filter((_, index) => index !== lastOf(kind, ids))),
  }));
  return [ofClients, ...ofProcesses].filter(({ larger, smaller }) => larger ?? smaller);
}

function lastOf(kind: string, ids: readonly ProcessId[]): number {
  return ids.findLastIndex((id) => lettersOf(id) === kind);
}

function withAnother(kind: string, ids: readonly ProcessId[], protocol: ProtocolDefinition): readonly ProcessId[] {
  const usual = namesOf(ids.length + 1, protocol);
  const added = usual.find((id) => !ids.includes(id));
  const keepsOrder = usual.filter((id) => id !== added).join() === ids.join();
  if (added !== undefined && lettersOf(added) === kind && keepsOrder) return usual;
  let number = 1;
  while (ids.includes(`${kind}${number}`)) number += 1;
  const id = `${kind}${number}`;
  // A protocol may know its one master by the whole id, and take M2 for a worker.
  if (protocol.machineOf?.(id) !== protocol.machineOf?.(`${kind}1`)) return ids;
  return ids.toSpliced(lastOf(kind, ids) + 1 || ids.length, 0, id);
}

/** The faults, requests and settings of a removed process go with it. In a partition, a new one joins `beside`. */
export function setCast(cast: Cast, protocol: ProtocolDefinition, beside?: ProcessId): Edit {
  const ids = [...cast.processes, ...cast.clients];
  return (scenario) => {
    const removed = [...scenario.processes, ...scenario.clients].filter((id) => !ids.includes(id));
    const stays = (word: unknown) => !removed.some((id) => id === word);
    const isKept = (line: Line) =>
      `${line.staged?.condition ?? ''} ${messagesIn(line) ?? ''} ${endingOf(line) ?? ''}`.split(/\W+/).every(stays);
    const joined = (fault: Fault, index: number) =>
      withNewcomers(fault, scenario.faults[index], scenario, cast, beside);
    return editWritten(scenario, ({ faults, workload, ...rest }) =>
      recast(
        cast,
        protocol,
        stays,
      )({ ...rest, faults: faults.map(joined).filter(isKept), workload: workload.filter(isKept) }),
    );
  };
}

/** A process outside all groups would reach both sides, so a new one stays out only if others do. */
function withNewcomers(
  written: Fault,
  resolved: Fault | undefined,
  before: Cast,
  cast: Cast,
  beside?: ProcessId,
): Fault {
  if (written.kind !== 'partition' || resolved?.kind !== 'partition') return written;
  const isPlaced = (ids: readonly ProcessId[]) => ids.every((id) => resolved.groups.flat().includes(id));
  // `rest` takes in new processes by itself, and all clients once one is named.
  const hasRest = written.groups.flat().includes(REST);
  if (hasRest && (beside === undefined || isUnresolved(resolved) || !isPlaced(before.clients))) return written;
  const largest = Math.max(...resolved.groups.map(({ length }) => length));
  const side = resolved.groups.findIndex((group) => (beside ? group.includes(beside) : group.length === largest));
  const hasAll = (ids: readonly ProcessId[]) => beside !== undefined || isPlaced(ids);
  const all = hasAll(before.processes) ? [...cast.processes, ...(hasAll(before.clients) ? cast.clients : [])] : [];
  const added = all.filter((id) => !before.processes.includes(id) && !before.clients.includes(id));
  return { ...written, groups: written.groups.map((group, place) => (place === side ? [...group, ...added] : group)) };
}

/** For a scenario as it is written. A role always `stays`. */
function recast({ processes, clients }: Cast, protocol: ProtocolDefinition, stays: (word: unknown) => boolean): Edit {
  const remaining = <Value>(values: Readonly<Record<ProcessId, Value>>) =>
    Object.fromEntries(Object.entries(values).filter(([id]) => stays(id)));
  return (scenario) => {
    const faults = scenario.faults.flatMap((fault): readonly Fault[] => {
      if (isPrompt(fault, scenario.processes, protocol) && !isPrompt(fault, processes, protocol)) return [];
      if (fault.kind !== 'partition') return namedBy(fault).every(stays) ? [fault] : [];
      const groups = fault.groups.map((group) => group.filter(stays)).filter((group) => group.length > 0);
      return groups.length > 1 ? [{ ...fault, groups }] : [];
    });
    const resized = {
      ...scenario,
      processes,
      clients,
      faults,
      workload: scenario.workload
        .filter((request) => [request.client, ...serversOf(request, protocol)].every(stays))
        .map((request) =>
          scenario.processes.some((id) => id === request.via && !stays(id)) ? without(request, 'via') : request,
        ),
      names: remaining(scenario.names ?? {}),
      ...(scenario.marks && { marks: scenario.marks.filter(({ kind, on }) => kind !== 'place' || stays(on)) }),
      initial: remaining(scenario.initial),
      processOptions: remaining(scenario.processOptions),
    };
    return withRules(withFittingOptions(resized, protocol), protocol, scenario.rules ?? {});
  };
}

/** Some prompts name another process, as in "Send to S3". */
function isPrompt(fault: Fault, processes: readonly ProcessId[], protocol: ProtocolDefinition): boolean {
  return (
    fault.kind === 'trigger' && promptNamed(promptsOf(protocol, fault.process, processes), fault.timer) !== undefined
  );
}

function namedBy(fault: Fault): readonly ProcessId[] {
  if ('message' in fault) return Object.values(readAddress(fault.message) ?? {});
  if ('from' in fault) return [fault.from, fault.to];
  return 'process' in fault ? [fault.process] : [];
}

function serversOf({ op, args = {} }: Request, { ownOperations }: ProtocolDefinition): readonly unknown[] {
  const takes = ownOperations?.find((one) => one.op === op)?.takes ?? {};
  return Object.entries(args).flatMap<unknown>(([name, value]) => (takes[name]?.startsWith('server') ? value : []));
}
