/** What the control plane has heard of servers, and which chain should come next. */

import { type ProcessId, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { type Configuration, chainOf, type Member, UNCONFIGURED } from './configuration.ts';
import type { Heartbeat } from './messages.ts';
import type { ChainOptions } from './options.ts';
import { leaseOf, SERVERS } from './state.ts';

/** What was last heard of a server. */
export interface Report {
  /** The control plane's own clock. */
  readonly heardAt: number;
  /** Of the last heartbeat; null: none has come since this process is in charge. */
  readonly heartbeat: Heartbeat | null;
  /** When it was last sent the configuration. */
  readonly toldAt: number;
  /** false only where it is sure that nobody has ever answered a heartbeat of this server. */
  readonly mayHaveLease: boolean;
  /** It is suspected: before this reading its heartbeats do not count. */
  readonly ignoredUntil: number;
}

export type Reports = Readonly<Record<ProcessId, Report>>;

/** Everybody gets the whole time to show that they are up: also after this process was away itself. */
export function freshReports(servers: readonly ProcessId[], now: number, mayHaveLease = true): Reports {
  return Object.fromEntries(
    servers.map((id) => [id, { heardAt: now, heartbeat: null, toldAt: 0, mayHaveLease, ignoredUntil: 0 }]),
  );
}

/** A heartbeat of an older epoch than the last one from this server was overtaken by it and says nothing. */
export function noteHeartbeat(reports: Reports, server: ProcessId, heartbeat: Heartbeat, now: number): Reports {
  const before = reports[server];
  if (before === undefined) return reports;
  const older = before.heartbeat !== null && before.heartbeat.sentAt > heartbeat.sentAt;
  return {
    ...reports,
    [server]: {
      heardAt: now,
      heartbeat: older ? before.heartbeat : heartbeat,
      toldAt: before.toldAt,
      mayHaveLease: true,
      ignoredUntil: 0,
    },
  };
}

export interface Judgement {
  readonly servers: readonly ProcessId[];
  readonly configuration: Configuration;
  readonly reports: Reports;
  readonly options: ChainOptions;
  readonly rules: RuleChanges;
  /** A server that counts as silent whatever the clock says. */
  readonly givenUp?: ProcessId | undefined;
}

const rule = rulesOver(({ rules }: Judgement) => rules, {
  silence: ['time', 'the time since the server’s last heartbeat'],
  timeout: ['time', 'the failure timeout', ({ options }) => options.detectAfter],
  lease: ['time', 'the length of a lease', ({ options }) => leaseOf(options)],
  servers: ['number', SERVERS, ({ configuration }) => configuration.members.length],
  remaining: ['number', 'the servers that the chain would have without the silent ones'],
});

export const storesFirst = rule('stores-first', {
  says: 'A new chain and its epoch are announced only when a majority of controllers has stored them.',
  source: 'Chain Replication §3, the master; epochs are added',
  is: 'true',
});

export const joinPosition = rule('join-position', {
  says: 'A server that has copied the tail’s data joins at the end.',
  source: 'Chain Replication §3, extending a chain',
  facts: ['servers'],
  gives: 'number',
  is: 'servers + 1',
});

/** The chain that should come next; undefined: the one there is will do. */
export function nextConfiguration(judgement: Judgement, now: number): Configuration | undefined {
  const { servers, configuration, reports } = judgement;
  const epoch = configuration.epoch + 1;
  if (configuration.epoch === UNCONFIGURED.epoch) return { epoch, members: servers.map((id) => ({ id, since: 0 })) };
  const left = heardMembers(judgement, now);
  if (left.length < configuration.members.length) {
    // Somebody must be there who has everything: one that was put at the end and has not been brought up to date has not.
    if (!left.some((member) => isWhole(reports, member))) return undefined;
    if (isLongEnough(judgement, { remaining: left.length })) return { epoch, members: left };
    // The silent ones stay. A server that joins now may let them be taken out at a later check.
  }
  const ready = servers.find((id) => isReady(judgement, id, now));
  if (ready === undefined) return undefined;
  const index = Math.max(0, joinPosition(judgement) - 1);
  return { epoch, members: configuration.members.toSpliced(index, 0, { id: ready, since: epoch }) };
}

export const isTimedOut = rule('timed-out', {
  says: 'A server that is silent for too long is taken out, if an up-to-date one remains.',
  source: 'Chain Replication §3, the master; the timeout is added',
  facts: ['silence', 'timeout', 'lease', 'servers'],
  is: 'silence > timeout',
});

export const isLongEnough = rule('long-enough', {
  says: 'The chain may shrink to a single server.',
  source: 'Chain Replication §3',
  facts: ['remaining', 'servers'],
  is: 'remaining >= 1',
});

/** The silent servers that stay in the chain only because it would be too short without them. */
export function keptForLength(judgement: Judgement, now: number): readonly ProcessId[] {
  const left = heardMembers(judgement, now);
  const isKept =
    left.some((member) => isWhole(judgement.reports, member)) && !isLongEnough(judgement, { remaining: left.length });
  return isKept ? judgement.configuration.members.flatMap((member) => (left.includes(member) ? [] : member.id)) : [];
}

function heardMembers(judgement: Judgement, now: number): readonly Member[] {
  return judgement.configuration.members.filter(({ id }) => !isSilent(judgement, id, now));
}

function isSilent(judgement: Judgement, server: ProcessId, now: number): boolean {
  const silence = now - (judgement.reports[server]?.heardAt ?? now);
  return server === judgement.givenUp || isTimedOut(judgement, { silence });
}

function isWhole(reports: Reports, { id, since }: Member): boolean {
  return since === 0 || (reports[id]?.heartbeat?.synced ?? 0) >= since;
}

/** Outside, up, and as far as the tail was in this very epoch. */
function isReady(judgement: Judgement, server: ProcessId, now: number): boolean {
  const { configuration, reports } = judgement;
  const heartbeat = reports[server]?.heartbeat ?? null;
  if (heartbeat === null || chainOf(configuration).includes(server) || isSilent(judgement, server, now)) return false;
  return heartbeat.ready === configuration.epoch && heartbeat.epoch === configuration.epoch;
}
