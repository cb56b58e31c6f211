/** Sentences on locations, leases and versions. */
import { joined, listOf, roundedLength } from '../../../core/base/words.ts';
import {
  type Fault,
  type RunSoFar,
  statesIn,
  type Telling,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { NO_REPLICA, quoted } from '../algorithm/chunk.ts';
import { chunkserver } from '../algorithm/chunkserver.ts';
import { type StepNamed, stepsIn } from '../algorithm/messages.ts';
import { isMaster, masterOf, serversOf } from '../algorithm/options.ts';
import { leaseLeft, missedBy, recentSuccesses } from './history.ts';

export function ofLocate(step: StepNamed<'locate'>, world: () => World, run: RunSoFar): Telling {
  const { client, primary, replicas, version } = step.detail;
  const focus = { chain: 0, effects: false, also: [{ type: 'Locations', to: client }] };
  const stale = run.scenario.flaws.length > 0 && ofStaleLocation(step, world(), run);
  if (stale) return { ...stale, focus: { ...focus, fault: { type: 'Locations' } } };
  if (primary === null)
    return {
      text: `${step.process} tells ${client} that the chunk is on ${listOf(replicas)}. Clients cache this list.`,
      title: `${client} gets the list`,
      // The list matters most to a client that reads again.
      weight: run.scenario.workload.filter((one) => one.client === client).length > 1 ? 'key' : 'detail',
      focus,
    };
  const [before] = stepsIn('locate', run.trace, { events: step.id, latest: 1 });
  const isKnown = before?.detail.primary === primary && before.detail.version === version;
  return {
    text: `${client} asks where to append. ${step.process} has granted ${primary} a lease, and names it as the primary.`,
    title: `${primary} is primary`,
    weight: isKnown ? 'detail' : 'turn',
    focus: { ...focus, also: [{ type: 'Lease', to: primary, since: step.at }, ...focus.also] },
  };
}

function ofStaleLocation(
  { process, detail }: StepNamed<'locate'>,
  world: World,
  { scenario, trace }: RunSoFar,
): Telling | undefined {
  const why = scenario.flaws.includes('no-version') ? 'Without version numbers,' : 'Its version is current, so';
  const successes = recentSuccesses(trace);
  for (const { id, chunk, version } of statesIn(chunkserver, world)) {
    const missed = version !== NO_REPLICA && detail.replicas.includes(id) && missedBy(chunk, successes);
    if (!missed) continue;
    const fault = `offers ${id} to ${detail.client}`;
    return {
      text: `${id} lacks ${quoted(missed.record)}. ${why} ${process} cannot tell, and ${fault}.`,
      title: `${id} is still listed`,
      weight: 'harm',
      phrases: { fault },
    };
  }
  return undefined;
}

export function ofGrant({ process, detail }: StepNamed<'grant'>, { scenario }: RunSoFar): Telling | undefined {
  const { primary, version, replicas } = detail;
  const others = serversOf(scenario.processes).filter((id) => !replicas.includes(id));
  if (others.length === 0) return undefined;
  const versions = scenario.flaws.includes('no-version')
    ? 'No version number records that.'
    : `Only ${listOf(replicas)} ${replicas.length > 1 ? 'have' : 'has'} the new version ${version}.`;
  return {
    text: `${process} grants ${primary} a new lease that leaves out ${listOf(others)}. ${versions}`,
    title: `New lease for ${primary}`,
    weight: 'key',
    focus: { chain: 0, effects: false, also: [{ type: 'Lease', to: primary }] },
  };
}

export function ofLease({ process }: StepNamed<'lease'>, world: World, { scenario }: RunSoFar): Telling | undefined {
  const rival = serversOf(scenario.processes).find((id) => id !== process && leaseLeft(world, id) > 0);
  if (rival === undefined) return undefined;
  const byClock = world.processes.some(({ clock }) => clock.drift !== 0) ? ' by its own clock' : '';
  const fault = 'Now there are two primaries.';
  return {
    text: `${masterOf(scenario.processes)} makes ${process} primary while the lease of ${rival} is still valid${byClock}. ${fault}`,
    title: 'Two primaries',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 1 },
  };
}

export function ofWait({ process, detail: { primary, absent, left } }: StepNamed<'wait'>): Telling {
  const reason =
    primary === null
      ? `${process} has restarted, and does not know whether a replica holds a lease.`
      : absent.includes(primary)
        ? `${process} cannot tell whether ${primary} still uses its lease, and a chunk must not have two primaries.`
        : `Under the current lease, every append needs ${listOf(absent)}.`;
  return {
    text: joined([
      reason,
      `So ${process} waits for ${primary ? 'the' : 'any'} lease to expire, in ${roundedLength(left)}.`,
    ]),
    title: `${process} waits for expiry`,
    weight: primary === null || absent.includes(primary) ? 'key' : 'turn',
    focus: { chain: 1 },
  };
}

export function ofSuspect({ process, at }: StepNamed<'suspect'>, { scenario, trace }: RunSoFar): Telling {
  const silent = stepsIn('suspect', trace, { latest: scenario.processes.length })
    .filter((one) => one.at === at)
    .map(({ detail }) => detail.server);
  return {
    text: `${process} has missed the last heartbeats of ${listOf(silent)}, and stops listing ${silent.length > 1 ? 'them' : 'it'} to clients.`,
    title: silent.length > 1 ? `${silent.length} replicas are silent` : `${silent[0]} is silent`,
    focus: { chain: 0, missing: { type: 'Heartbeat', from: silent, since: at + 1, words: 'no heartbeat' } },
  };
}

export function ofRelist({ process, at }: StepNamed<'relist'>, { scenario, trace }: RunSoFar): Telling {
  const back = stepsIn('relist', trace, { latest: scenario.processes.length })
    .filter((one) => one.at === at)
    .map(({ detail }) => detail.server);
  return {
    text: `${process} hears from ${listOf(back)} again, and lists ${back.length > 1 ? 'them' : 'it'} to clients.`,
    title: back.length > 1 ? `${back.length} replicas are back` : `${back[0]} is back`,
    focus: { chain: 1 },
  };
}

/** A lease timer that the user has fired. */
export function ofForcedExpiry({ process = '', at }: TraceEvent, { scenario }: RunSoFar): Telling | undefined {
  const covers = (fault: Fault) => fault.kind === 'trigger' && fault.process === process && fault.at === at;
  if (!scenario.faults.some(covers)) return undefined;
  const result = isMaster(process)
    ? 'It checks its clock before it treats a lease as expired.'
    : 'It gives up its lease, and is no longer primary.';
  return { text: `The lease timer of ${process} is made to fire. ${result}`, title: 'A lease timer fires', covers };
}

export function ofAdopt({ process, detail: { server, version, before } }: StepNamed<'adopt'>): Telling {
  return {
    text: `${server} reports version ${version}, but ${process} has version ${before}. ${process} crashed while it granted a lease, so it adopts the higher version.`,
    title: `${process} adopts version ${version}`,
    weight: 'key',
    focus: { chain: 1 },
  };
}

export function ofStale({ process, at, detail }: StepNamed<'stale'>, { trace }: RunSoFar): Telling {
  const { server, version, current } = detail;
  // Heartbeats often arrive together, and only one event of an instant is told.
  const adopted = stepsIn('adopt', trace, { latest: 1 }).find((one) => one.at === at)?.detail;
  const newer = adopted
    ? `${process} has just adopted the higher version ${current} from ${adopted.server}`
    : `the chunk is at version ${current}`;
  const isEmpty = version === NO_REPLICA;
  return {
    text: isEmpty
      ? `${server} reports that it no longer has the chunk. ${process} lists it to no client.`
      : `${server} reports version ${version}, but ${newer}. So ${process} knows that ${adopted ? server : 'it'} is stale, and lists it to no client.`,
    title: `${server} is ${isEmpty ? 'empty' : 'stale'}`,
    weight: 'key',
    focus: { chain: 1 },
  };
}
