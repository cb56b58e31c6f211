/** The sentence of the moment: who gets the lease, who loses it, and who does not know. */
import { count, listOf } from '../../base/words.ts';
import { stateOf } from '../../sim/define/kind.ts';
import type { TraceEvent } from '../../sim/trace-event.ts';
import type { World } from '../../sim/world.ts';
import { partOf } from './cast.ts';
import { holderMachine } from './holder-machine.ts';
import { resourceMachine } from './resource.ts';
import { storeMachine } from './store-machine.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  const part = partOf(process);
  switch (event.kind) {
    case 'step':
      return ofStep(event, process, world);
    case 'timer':
      if (event.timer !== 'validity' || tokenOf(world(), process) !== 0) return undefined;
      return `By its own clock the lease of ${process} is over. It stops writing.`;
    case 'crash':
      if (part === 'store')
        return `${process} crashes. ${forgets(world(), process) ? 'It forgets what it has granted.' : 'What it has granted is on its disk.'}`;
      return tokenOf(world(), process) === 0
        ? undefined
        : `${process} crashes with the lease. The store does not know.`;
    case 'pause':
      return tokenOf(world(), process) === 0
        ? undefined
        : `${process} is paused. It cannot renew its lease, nor notice that time passes.`;
    case 'resume':
      return `${process} continues where it stopped. It does not know that time has passed.`;
    default:
      return undefined;
  }
}

type Step = Extract<TraceEvent, { kind: 'step' }>;

function ofStep({ name, at, detail }: Step, process: string, world: () => World): string | undefined {
  const { client, token, ttl } = detail;
  switch (name) {
    case 'role':
      if (at === 0) return ofStart(world());
      return detail.role === 'leader'
        ? `${process} is elected leader of the store. The lease is in its log, so it stays with its holder.`
        : undefined;
    case 'grant':
      return `${process} grants the lease to ${client} for ${Number(ttl) / 1_000_000} s. Its token is ${token}.`;
    case 'release':
      return `${client} gives the lease back. The next to ask gets it.`;
    case 'expire':
      return `${client} has not renewed its lease for ${Number(ttl) / 1_000_000} s: ${process} ends it.`;
    case 'check':
      return detail.valid === false
        ? `${process} looks at its clock: its lease is over, so it does not write.`
        : undefined;
    case 'read':
    case 'write':
      return ofRequest(name, detail, process, world);
    default:
      return undefined;
  }
}

function ofStart({ processes }: World): string {
  const holders = processes.flatMap(({ id }) => (partOf(id) === 'holder' ? [id] : []));
  const who = holders.length > 4 ? count(holders.length, 'process').replace(/ss$/, 'sses') : listOf(holders);
  return `${who} want to write. Only the one that holds the lease may.`;
}

/** News only where it is refused, or replaces what its writer has not read. */
function ofRequest(
  name: 'read' | 'write',
  { client, token, seen, version, accepted }: Step['detail'],
  process: string,
  world: () => World,
): string | undefined {
  if (accepted === true)
    return name === 'read' || seen === version
      ? undefined
      : `${client} overwrites version ${version} but has read version ${seen}: the updates between are lost.`;
  const highest = world().processes.flatMap(({ snapshot }) => stateOf(resourceMachine, snapshot)?.token ?? [])[0] ?? 0;
  if (name === 'read' && Number(token) === highest)
    return `${process} has answered a later request with token ${token}. It refuses the read of ${client}.`;
  return Number(token) < highest
    ? `${process} has seen token ${highest}. It refuses the ${name} of ${client} with token ${token}.`
    : `${process} refuses the write of ${client}: it has read version ${seen}, and now there is version ${version}.`;
}

function forgets({ processes }: World, process: string): boolean {
  const found = processes.find(({ id }) => id === process);
  const state = found === undefined ? undefined : stateOf(storeMachine, found.snapshot);
  return state?.part === 'store' && state.forgetsGrants;
}

/** The token under which a holder believes to hold the lease; 0: none. */
function tokenOf({ processes }: World, process: string): number {
  const found = processes.find(({ id }) => id === process);
  return (found && stateOf(holderMachine, found.snapshot)?.token) ?? 0;
}
