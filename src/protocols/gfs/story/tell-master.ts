/** Sentences on locations, leases and versions. */
import { say } from '#say';
import { hasDrifted } from '../../common/odd-timeout.ts';
import type { AtEvent, Fault, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { listOf, roundedLength, statesIn } from '../../toolkit.ts';
import { NO_REPLICA, quoted } from '../algorithm/chunk.ts';
import { allWritten, chunkserver } from '../algorithm/chunkserver.ts';
import { isCurrent, nextVersion } from '../algorithm/master.ts';
import { type At, lastStep, stepsIn } from '../algorithm/messages.ts';
import { isMaster, masterOf, serversOf } from '../algorithm/options.ts';
import { leaseLeft, missedBy, recentSuccesses, successOf } from './history.ts';

export function ofLocate(at: At<'locate'>): Telling {
  const { who, event, scenario, past } = at;
  const { client, primary, replicas, version } = at.detail;
  const focus = { chain: 0, effects: false, also: [{ type: 'Locations', to: client }] };
  const stale = ofStaleLocation(at);
  if (stale) return { ...stale, focus: { ...focus, fault: { type: 'Locations' } } };
  if (primary === null) {
    // The list matters most to a client that reads again.
    const weight = scenario.workload.filter((one) => one.client === client).length > 1 ? 'key' : 'detail';
    const text = say`${who} tells ${client} that the chunk is on ${listOf(replicas)}. Clients cache this list.`;
    return { text, title: `${client} gets the list`, despite: [isCurrent, nextVersion, allWritten], weight, focus };
  }
  const before = lastStep('locate', past, ({ id }) => id < event.id)?.detail;
  return {
    text: say`${client} asks where to append. ${who} has granted ${primary} a lease, and names it as the primary.`,
    title: `${primary} is primary`,
    despite: [isCurrent, nextVersion, allWritten],
    weight: before?.primary === primary && before.version === version ? 'detail' : 'turn',
    focus: { ...focus, also: [{ type: 'Lease', to: primary, since: event.at }, ...focus.also] },
  };
}

function ofStaleLocation({ who, detail, world, past, departed }: At<'locate'>): Telling | undefined {
  const isUnnumbered = departed(nextVersion) !== undefined;
  if (!isUnnumbered && !departed(allWritten) && !departed(isCurrent)) return undefined;
  for (const { id, chunk, version } of statesIn(chunkserver, world())) {
    const missed = version !== NO_REPLICA && detail.replicas.includes(id) && missedBy(chunk, recentSuccesses(past));
    if (!missed) continue;
    const wasInLease = successOf(missed, past)?.detail.replicas.includes(id);
    const why = isUnnumbered && !wasInLease ? 'Without version numbers,' : say`Its version is current, so`;
    const fault = say`offers ${id} to ${detail.client}`;
    const text = say`${id} lacks ${quoted(missed.record)}. ${why} ${who} cannot tell, and <fault>${fault}</fault>.`;
    const plain = say`${id} lacks ${quoted(missed.record)}, but ${who} ${fault}.`;
    return { text, assumes: [isCurrent], plain, title: `${id} is still listed`, weight: 'harm' };
  }
  return undefined;
}

export function ofGrant({ who, detail, scenario, departed }: At<'grant'>): Telling | undefined {
  const { primary, version, replicas } = detail;
  const others = serversOf(scenario.processes).filter((id) => !replicas.includes(id));
  if (others.length === 0) return undefined;
  const versions = departed(nextVersion)
    ? say`No version number records that.`
    : say`Only ${listOf(replicas)} ${replicas.length > 1 ? 'have' : 'has'} confirmed the new version ${version}.`;
  const plain = say`${who} grants ${primary} a new lease that leaves out ${listOf(others)}.`;
  const focus = { chain: 0, effects: false, also: [{ type: 'Lease', to: primary }] };
  return { text: say`${plain} ${versions}`, plain, title: `New lease for ${primary}`, weight: 'key', focus };
}

export function ofLease({ who, detail, world, scenario }: At<'lease'>): Telling | undefined {
  const rival = detail.isNew && serversOf(scenario.processes).find((id) => id !== who && leaseLeft(world(), id) > 0);
  if (!rival) return undefined;
  const text = say`${masterOf(scenario.processes)} makes ${who} primary while ${rival} still counts on its lease. <fault>Now there are two primaries.</fault>`;
  return { text, title: 'Two primaries', weight: 'harm', focus: { chain: 1 } };
}

export function ofWait({ who, detail: { primary, absent, left }, world }: At<'wait'>): Telling {
  const isInDoubt = primary === null || absent.includes(primary);
  const reason = isInDoubt
    ? say`${who} cannot tell whether ${primary ?? say`a replica`} still uses a lease, and a chunk must not have two primaries.`
    : say`Under the current lease, every append needs ${listOf(absent)}.`;
  const rest = `${roundedLength(left)}${hasDrifted(who, world()) ? ' by its clock' : ''}`;
  const text = say`${reason} So ${who} waits for the lease to expire, in ${rest}.`;
  return {
    text,
    title: `${who} waits for expiry`,
    why: reason,
    weight: isInDoubt ? 'key' : 'turn',
    focus: { chain: 1 },
  };
}

/** Only one event of an instant is told, so its sentence names all the replicas. */
function replicasOfInstant(name: 'suspect' | 'relist', { event, past }: Occasion): readonly ProcessId[] {
  return stepsIn(name, past, { since: event.at }).flatMap(({ at, detail }) => (at === event.at ? detail.server : []));
}

export function ofSuspect(at: Occasion): Telling {
  const silent = replicasOfInstant('suspect', at);
  return {
    text: say`${at.who} has missed the last heartbeats of ${listOf(silent)}, and stops listing ${silent.length > 1 ? 'them' : 'it'} to clients.`,
    title: silent.length > 1 ? `${silent.length} replicas are silent` : `${silent[0]} is silent`,
    focus: { chain: 0, missing: { type: 'Heartbeat', from: silent, since: at.event.at + 1, words: 'no heartbeat' } },
  };
}

export function ofRelist(at: Occasion): Telling {
  const back = replicasOfInstant('relist', at);
  return {
    text: say`${at.who} hears from ${listOf(back)} again, and lists ${back.length > 1 ? 'them' : 'it'} to clients.`,
    title: back.length > 1 ? `${back.length} replicas are back` : `${back[0]} is back`,
    focus: { chain: 1 },
  };
}

/** A lease timer that the user has fired. */
export function ofForcedExpiry({ who, event, scenario }: AtEvent<'timer'>): Telling | undefined {
  const covers = (fault: Fault) => fault.kind === 'trigger' && fault.process === who && fault.at === event.at;
  if (event.timer !== 'lease' || isMaster(who) || !scenario.faults.some(covers)) return undefined;
  const text = say`The lease timer of ${who} is made to fire. It gives up its lease, and is no longer primary.`;
  return { text, title: 'A lease timer fires', covers };
}

export function ofAdopt({ who, detail: { server, version, before } }: At<'adopt'>): Telling {
  const text = say`${server} reports version ${version}, but ${who} has version ${before}. ${who} crashed while it granted a lease, so it adopts the higher version.`;
  return { text, title: `${who} adopts version ${version}`, weight: 'key', focus: { chain: 1 } };
}

export function ofStale({ who, detail: { server, version, current }, decided }: At<'stale'>): Telling {
  const head = { weight: 'key', focus: { chain: 1 } } as const;
  if (version === NO_REPLICA) {
    const text = say`${server} reports that it no longer has the chunk. ${who} lists it to no client.`;
    return { ...head, text, title: `${server} is empty` };
  }
  const text = say`${server} reports version ${version}, but the chunk has the higher version ${current}. So ${who} knows that it is stale, and lists it to no client.`;
  // A last decision of yes is about another replica.
  return { ...head, text, title: `${server} is stale`, rule: decided(isCurrent)?.result ? undefined : isCurrent };
}
