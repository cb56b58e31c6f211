/** What leases promise, what they cannot, and the moments worth a name. */

import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step, TraceEvent } from '../../toolkit.ts';
import { broken, highestOf, lagsTooFar, present, situationAt, undecided, versionOf } from '../../toolkit.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { mayTakeOver } from '../algorithm/takeover.ts';

interface Granted {
  readonly client: ProcessId;
  readonly token: number;
  readonly event: EventId;
}

interface Belief {
  readonly granted: Granted | null;
  /** By process: ppm its clock gains now. */
  readonly drifts: Readonly<Record<ProcessId, number>>;
  /** A clock has left the assumed bound, the clients count different lengths, or a lease was ended early: from then on nothing is promised. */
  readonly excused: boolean;
  /** The latest fault. A timer that it causes was triggered, and has not waited its time. */
  readonly fault: EventId;
}

/**
 * A holder counts from before its request reached the store and the store from after it, so that the holder is always
 * the first to call the lease over, unless its clock is slower than the store's by more than the lease allows for.
 */
export const oneBeliever: Claim<Belief> = {
  id: 'one-believer',
  claim:
    'A process that finds its lease valid is the one that was granted it last, while clocks drift no more than assumed.',
  source: 'Gray and Cheriton 1989; Kleppmann, chapter 8',
  on: ['grant', 'check', 'clock', 'fault', 'timer'],
  start: { granted: null, drifts: {}, excused: false, fault: -1 },
  observe(belief, world, event) {
    if (event.kind === 'fault') return [{ ...belief, fault: event.id }, undefined];
    if (event.kind === 'timer' && event.timer === 'ttl' && event.cause === belief.fault && !belief.excused)
      return [{ ...belief, excused: true }, ENDED_EARLY];
    if (event.kind === 'clock') {
      const drifts = { ...belief.drifts, [present(event.process, 'process of the event')]: event.drift };
      const excused = belief.excused || tooFarApart(drifts, world);
      const first = excused && !belief.excused;
      return [{ ...belief, drifts, excused }, first ? NOTHING_PROMISED : undefined];
    }
    if (event.kind !== 'step') return [belief, undefined];
    if (event.name === 'grant' && !belief.excused && countDifferently(world))
      return [{ ...belief, excused: true }, undecided(DIFFERENT_LENGTHS)];
    if (event.name === 'grant') return [{ ...belief, granted: grantOf(event) }, undefined];
    const { granted } = belief;
    if (belief.excused || event.detail.valid !== true || granted === null) return [belief, undefined];
    if (granted.client === event.process) return [belief, undefined];
    const message = `${event.process} finds its lease (token ${event.detail.token}) valid, though ${granted.client} has been granted token ${granted.token}.`;
    return [belief, broken([granted.event, event.id], message)];
  },
};

export const TOO_MUCH_DRIFT = 'The clock of a holder drifts more than assumed: from here on nothing is promised.';
export const DIFFERENT_LENGTHS =
  'The clients judge expiry, each by another time to live: from here on nothing is promised.';
const NOTHING_PROMISED = undecided(TOO_MUCH_DRIFT);
const ENDED_EARLY = undecided('The store’s timer was made to run out early: from here on nothing is promised.');

/** A rule that waits for the holder's longer lease keeps the promise. */
function countDifferently(world: LiveWorld): boolean {
  if (world.option('expiry') !== 'clients') return false;
  const holderTtl = highestOf(world, 'ttl');
  const { definition } = mayTakeOver;
  return playing('holder', world.processes).some((judge) => {
    const ttl = Number(world.option('ttl', judge));
    const { evaluate } = versionOf(definition, world.rulesOf(judge)[definition.id]);
    return ttl < holderTtl && evaluate({ holder: 'another client', unchangedFor: holderTtl, ttl, holderTtl });
  });
}

function tooFarApart(drifts: Readonly<Record<ProcessId, number>>, world: LiveWorld): boolean {
  const rate = (process: ProcessId) => 1_000_000 + (drifts[process] ?? 0);
  const rates = (part: 'holder' | 'store') => playing(part, world.processes).map(rate);
  const judges = world.option('expiry') === 'clients' ? 'holder' : 'store';
  return playing('holder', world.processes).some((holder) =>
    lagsTooFar([rate(holder)], rates(judges), Number(world.option('assumedDrift', holder))),
  );
}

/** The claim that is meant by “at most one holder acts at a time”: effects come in the order of the leases. */
export const oneActs: Claim<Granted | null> = {
  id: 'one-acts',
  claim: 'No write with a lower token takes effect after one with a higher token (with check=token).',
  source: 'Kleppmann, figures 8-4 and 8-5',
  on: ['write'],
  start: null,
  observe(newest, world, event) {
    const write = detailOf('write', event);
    if (!write?.accepted) return [newest, undefined];
    const { token, client } = write;
    if (newest === null || token >= newest.token) return [{ token, client, event: event.id }, undefined];
    if (write.unchanged) return [newest, undefined];
    if (world.option('check') !== 'token') return [newest, VERSIONS_INSTEAD];
    const message = `${client} writes with token ${token} after ${newest.client} has written with token ${newest.token}.`;
    return [newest, broken([newest.event, event.id], message)];
  },
  inapplicable: (_, { option }) => (option('check') === 'token' ? undefined : 'versions are checked, not tokens.'),
};

const VERSIONS_INSTEAD = undecided(
  'A lower token has written after a higher one. This is allowed where versions are checked: the writer had read what it replaced.',
);

/** A write that replaces an unread value undoes an update. An idempotent one that changes nothing replaces nothing. */
export const noLostUpdate: Claim<EventId, Step<typeof steps, 'write'>> = {
  id: 'no-lost-update',
  claim: 'No write replaces a value that its writer has not read.',
  source: 'Vitillo, Understanding Distributed Systems, “Lease”',
  on: ['write'],
  start: -1,
  observe(last, _, step) {
    if (!step.detail.accepted) return [last, undefined];
    const { client, seen, version, unchanged } = step.detail;
    if (seen === version || unchanged) return [step.id, undefined];
    const message = `${client} has read version ${seen} and overwrites version ${version}: an update is lost.`;
    return [step.id, broken(last < 0 ? [step.id] : [last, step.id], message)];
  },
};

/** `leader`: the member of a group that told the last grant, while it stays in office. */
export const tokensGrow: Claim<(Granted & { readonly leader?: ProcessId | undefined }) | null> = {
  id: 'tokens-grow',
  claim: 'Every lease has a higher token than all before it.',
  source: 'Kleppmann, “Fencing tokens”',
  on: ['grant', 'role'],
  start: null,
  observe(last, world, event) {
    const grant = grantOf(event);
    const isSameLeader = last !== null && last.leader === event.process;
    if (grant === null) return [isSameLeader ? { ...last, leader: undefined } : last, undefined];
    const isGroup = storesOf(world.processes).length > 1;
    const now = isGroup ? { ...grant, leader: event.process } : grant;
    if (last === null || now.token > last.token) return [now, undefined];
    // A new leader of a group tells once more what its log holds.
    const repeated = now.token === last.token && now.client === last.client && isGroup && !isSameLeader;
    if (repeated) return [last, undefined];
    const message = `${now.client} is granted token ${now.token} after ${last.client} was granted token ${last.token}.`;
    return [now, broken([last.event, event.id], message)];
  },
};

function grantOf(event: TraceEvent): Granted | null {
  const grant = detailOf('grant', event);
  return grant?.client == null ? null : { client: grant.client, token: grant.token, event: event.id };
}

/** By process: the event with which it began to believe in its lease. */
type Believers = Readonly<Record<ProcessId, EventId>>;

const twoBelieve: Situation<Believers> = {
  id: 'two-believe',
  title: 'Two processes believe that they hold the lease',
  on: ['role', 'crash'],
  start: {},
  observe(believers, _, event) {
    const { process = '' } = event;
    const { [process]: __, ...others } = believers;
    if (event.kind !== 'step' || event.detail.role !== 'holder') return [others, undefined];
    const [other] = Object.values(others);
    return [{ ...others, [process]: event.id }, other === undefined ? undefined : [other, event.id]];
  },
};

const refused = situationAt(steps, 'write', {
  id: 'write-refused',
  title: 'The resource refuses a write',
  when: ({ accepted }) => !accepted,
});

/** Memory: who was granted the lease last. */
const takeover: Situation<{ readonly client: string; readonly event: EventId } | null, Step<typeof steps, 'grant'>> = {
  id: 'takeover',
  title: 'Another process gets the lease',
  on: ['grant'],
  start: null,
  observe(last, _, step) {
    const { client } = step.detail;
    if (client == null) return [last, undefined];
    const now = { client, event: step.id };
    return [now, last !== null && last.client !== now.client ? [last.event, now.event] : undefined];
  },
};

/** What `oneBeliever` forbids, also where it promises nothing. */
const lostLeaseTrusted: Situation<Granted | null> = {
  id: 'lost-lease-trusted',
  title: 'A process finds its lease valid, but another has it by now',
  on: ['grant', 'check'],
  start: null,
  observe(granted, _, event) {
    const isTrusted = detailOf('check', event)?.valid && granted !== null && granted.client !== event.process;
    return [grantOf(event) ?? granted, isTrusted ? [granted.event, event.id] : undefined];
  },
};

export const leaseSituations: readonly Situation[] = [twoBelieve, refused, takeover, lostLeaseTrusted];
