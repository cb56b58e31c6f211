/** What the word of a majority is worth. */

import type { Claim, EventId, Finding, LiveWorld, ProcessId, Situation, TrueTime } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  lagsTooFar,
  own,
  situationAt,
  timeText,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';

interface Obedience {
  /** By process: the latest of its epochs that was declared dead. */
  readonly dead: Readonly<Record<ProcessId, { readonly epoch: number; readonly event: EventId }>>;
  readonly drifts: Readonly<Record<ProcessId, number>>;
  /** A clock has run outside the assumed bound: from then on nothing is promised. */
  readonly excused: boolean;
}

/**
 * An acknowledgement counts for one timeout from before its heartbeat was sent, a vote is cast one timeout after the
 * heartbeat came at the earliest, and two majorities share a process: who may act was not declared dead.
 */
export const actsWithConsent: Claim<Obedience> = {
  id: 'acts-with-consent',
  claim: 'No process acts after it was declared dead, while clocks run within the assumed drift.',
  source: SOURCE,
  on: ['declare', 'act', 'clock'],
  start: { dead: {}, drifts: {}, excused: false },
  observe(memory, world, event) {
    const { process = '' } = event;
    if (event.kind === 'clock') {
      const drifts = { ...memory.drifts, [process]: event.drift };
      const excused = memory.excused || tooFarApart(drifts, world);
      return [{ ...memory, drifts, excused }, excused && !memory.excused ? NOTHING_PROMISED : undefined];
    }
    const declared = detailOf('declare', event);
    if (declared !== undefined) {
      const { dead, epoch } = declared;
      if ((own(memory.dead, dead)?.epoch ?? -1) >= epoch) return [memory, undefined];
      return [{ ...memory, dead: { ...memory.dead, [dead]: { epoch, event: event.id } } }, undefined];
    }
    const epoch = detailOf('act', event)?.epoch ?? Infinity;
    const death = own(memory.dead, process);
    if (memory.excused || death === undefined || death.epoch < epoch) return [memory, undefined];
    const message = `${process} acts in epoch ${epoch}, in which it was declared dead.`;
    return [memory, broken([death.event, event.id], message)];
  },
};

const NOTHING_PROMISED = undecided('Two clocks run further apart than assumed: from here on nothing is promised.');

function tooFarApart(drifts: Readonly<Record<ProcessId, number>>, world: LiveWorld): boolean {
  const rates = world.processes.map((process) => 1_000_000 + (own(drifts, process) ?? 0));
  return lagsTooFar(rates, rates, Number(world.option('assumedDrift')));
}

/** Memory: by `voter/accused`, the latest epoch that it has voted dead. */
export const declaredByMajority: Claim<Readonly<Record<string, number>>> = {
  id: 'declared-by-majority',
  claim: 'A process is declared dead only when a majority has voted so.',
  source: SOURCE,
  on: ['vote', 'declare'],
  start: {},
  observe(votes, world, event) {
    const vote = detailOf('vote', event);
    if (vote !== undefined) return [{ ...votes, [`${event.process}/${vote.dead}`]: vote.epoch }, undefined];
    const { dead = '', epoch = 0 } = detailOf('declare', event) ?? {};
    const voters = world.processes.filter((voter) => (votes[`${voter}/${dead}`] ?? -1) >= epoch).length;
    if (voters * 2 > world.processes.length) return [votes, undefined];
    const message = `${event.process} declares ${dead} dead with ${voters} of ${world.processes.length} votes.`;
    return [votes, broken([event.id], message)];
  },
};

interface Waiting {
  /** By process: since when it has been well connected and has not acted. */
  readonly since: Readonly<Record<ProcessId, { readonly at: TrueTime; readonly event: EventId }>>;
  readonly overdue: boolean;
}

/** So many timeouts count as “never”. */
const TIMEOUTS = 20;

const heardActsInTime: Claim<Waiting> = {
  id: 'heard-acts',
  claim: 'A process that hears a majority and is heard by it eventually acts again.',
  source: SOURCE,
  on: ['act', 'role', 'crash', 'restart', 'pause', 'resume', 'fault'],
  start: { since: {}, overdue: false },
  observe(waiting, world, event) {
    const worker = detailOf('act', event) === undefined ? undefined : event.process;
    const since = Object.fromEntries(
      world.processes
        .filter((process) => process !== worker && isWellConnected(world, process))
        .map((process) => [process, own(waiting.since, process) ?? { at: world.now, event: event.id }]),
    );
    const finding = judge({ since, overdue: false }, world);
    const overdue = finding.holds === false;
    return [{ since, overdue }, overdue && !waiting.overdue ? finding : undefined];
  },
  conclude: judge,
};

export const heardActs = whileTimely(
  heardActsInTime,
  (world) => Number(world.option('timeout')) / 2 - Number(world.option('heartbeat')),
);

function judge({ since }: Waiting, world: LiveWorld): Finding {
  const longest = TIMEOUTS * Number(world.option('timeout'));
  const late = Object.entries(since).find(([, { at }]) => world.now - at > longest);
  if (late === undefined) return upheld('Every process that a majority hears acts.');
  const [process, { at, event }] = late;
  return broken([event], `${process} has not acted since ${timeText(at)}, though a majority hears it.`);
}

function isWellConnected(world: LiveWorld, process: ProcessId): boolean {
  const isUp = (one: ProcessId) => world.statusOf(one) === 'up';
  const reaches = (other: ProcessId) => other === process || (isUp(other) && connectedBothWays(world, process, other));
  return isUp(process) && world.processes.filter(reaches).length * 2 > world.processes.length;
}

export const declaredAlive = situationAt(steps, 'declare', {
  id: 'declared-alive',
  title: 'A process that is up is declared dead',
  when: ({ dead, epoch }, _, world) => epoch > 0 && world.statusOf(dead) !== 'crashed',
});

export const obeys: Situation<null> = {
  id: 'obeys',
  title: 'A process learns that it was declared dead, and obeys',
  on: ['role'],
  start: null,
  observe: (memory, _, event) => [
    memory,
    event.kind === 'step' && event.detail.role === 'rejoining' ? [event.id] : undefined,
  ],
};

/** Memory: by process, its latest declaration. Unlike `actsWithConsent`, it excuses no clock. */
export const actsWhileDead: Situation<Obedience['dead']> = {
  id: 'acts-while-dead',
  title: 'A process acts after it was declared dead',
  on: ['declare', 'act'],
  start: {},
  observe(deaths, _, event) {
    const declared = detailOf('declare', event);
    if (declared !== undefined) {
      const { dead, epoch } = declared;
      const isNew = (own(deaths, dead)?.epoch ?? -1) < epoch;
      return [isNew ? { ...deaths, [dead]: { epoch, event: event.id } } : deaths, undefined];
    }
    const death = own(deaths, event.process ?? '');
    return [
      deaths,
      death && death.epoch >= (detailOf('act', event)?.epoch ?? Infinity) ? [death.event, event.id] : undefined,
    ];
  },
};
