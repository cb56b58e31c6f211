/** Says which process the user has pressed: by its role where a seed decides who has it, and else by its id. */

import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { hasOwnRules } from '../../core/sim/changes/rule-lines.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { DOWN } from '../../core/sim/goal/goal.ts';
import { type Line, messagesIn, processesIn, withPlaces, withProcesses } from '../../core/sim/staging/lines.ts';
import { type Holder, holdersOf, roleWord } from '../../core/sim/staging/roles.ts';
import { IT, REST, writtenOf } from '../../core/sim/staging/written.ts';
import { leadingRole } from '../leading-role.ts';

/** A server that has its own log, settings, rules or timed start is that one server, whatever its role. */
export function goesByRole({ protocol, scenario }: Simulation, id: ProcessId): boolean {
  const { processes, initial, processOptions, faults } = scenario;
  const leader = leadingRole(protocol)?.id;
  const isTriggered = faults.some((one) => one.kind === 'trigger' && processesIn(writtenOf(one).line).includes(id));
  if (Object.hasOwn(initial, id) || Object.hasOwn(processOptions, id) || hasOwnRules(scenario, id) || isTriggered)
    return false;
  const eligible = processes.filter(
    (one) => leader !== undefined && (protocol.rolesOf?.(one).includes(leader) ?? true),
  );
  return eligible.length > 1 && eligible.includes(id);
}

/** `at`: the time whose roles count. `it`: the process whose step makes the line's condition true. */
export function withRoles<One extends Line>(run: Simulation, line: One, at: TrueTime, it?: ProcessId): One {
  const { protocol, scenario } = run;
  const holders = passingWorld(run, at).processes.flatMap(({ id, client, snapshot, status }): Holder[] =>
    client ? [] : [{ ...protocol.describe(snapshot), id, isDown: status === 'crashed' }],
  );
  const leader = leadingRole(protocol)?.id;
  const named = processesIn(line);
  const wordFor = (id: ProcessId) => {
    const holder = holders.find((one) => one.id === id);
    if (holder === undefined || !goesByRole(run, id)) return id;
    const role = holder.isDown ? DOWN : holder.role;
    const rank = holdersOf(role, holders).indexOf(id) + 1;
    if (id === it && (role !== leader || rank > 1)) return IT;
    // Until somebody leads, a rank says no more than an id.
    if (holders.every((one) => one.role !== leader) && holders.filter((one) => one.role === holder.role).length > 1)
      return id;
    return `${roleWord(role)}${rank > 1 ? rank : ''}`;
  };
  const messages = messagesIn(line);
  if (messages !== undefined) return { ...line, message: withPlaces(messages, wordFor) };
  const cast = withProcesses(line, wordFor);
  if (!('groups' in cast) || named.every((id) => wordFor(id) === id)) return cast;
  const [largest] = cast.groups.toSorted(
    (a, b) => b.length - a.length || Number(a.includes(leader ?? '')) - Number(b.includes(leader ?? '')),
  );
  const isNamed = (id: ProcessId) => named.includes(id);
  if (![...scenario.processes, ...(scenario.clients.some(isNamed) ? scenario.clients : [])].every(isNamed)) return cast;
  const clients = largest?.filter((id) => scenario.clients.includes(id)) ?? [];
  return { ...cast, groups: cast.groups.map((group) => (group === largest ? [REST, ...clients] : group)) };
}
