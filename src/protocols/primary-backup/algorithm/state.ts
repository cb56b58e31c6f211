/** What a server holds, as primary or as backup. */
import { PersistentVector, type ProcessId, rulesOver } from '../../toolkit.ts';
import type { Log } from './log.ts';
import type { Entry, Read } from './messages.ts';
import { type Input, isMonitor, type Settings, serversOf } from './options.ts';

export interface Server extends Settings {
  readonly id: ProcessId;
  readonly monitor: ProcessId;
  /** The other servers. */
  readonly peers: readonly ProcessId[];
  /** The newest epoch that it knows of, and the primary of that epoch once it knows it. */
  readonly epoch: number;
  readonly primary: ProcessId | null;
  readonly log: Log;
  /** The epoch of the last primary whose log it has copied. Its own log is a prefix of that one. */
  readonly logEpoch: number;
  /** Up to this index the log has as many copies as `ack` asks for. Reads see only this part. */
  readonly commit: number;
  /** The length of its log when it was promoted. An earlier primary may have acknowledged all of that. */
  readonly inherited: number;
  /** The writes that its latest rollback removed, kept for an operator. */
  readonly rolledBack: readonly Entry[];
  /** Without `rollback`: the index from which its log differs from the primary's, or 0. */
  readonly divergesAt: number;
  /** Reads that wait for `commit` to grow, at most one for each client. */
  readonly held: readonly Read[];
  /** As primary, by backup: how much of the log it has confirmed. */
  readonly confirmed: Readonly<Record<ProcessId, number>>;
  /** As primary, for each backup that has reported a mismatch: the index after which to send the log again. */
  readonly resendAfter: Readonly<Record<ProcessId, number>>;
  /** As primary, with `minBackups`: the backups that have confirmed within `maxLag`. */
  readonly inContact: readonly ProcessId[];
  /** As primary: the servers whose copies count, itself included. Without `dropDead`, all servers. */
  readonly members: readonly ProcessId[];
  /** As primary: how often the members have changed in this epoch. */
  readonly version: number;
  /** As primary: the next members, until the monitor has confirmed them. */
  readonly proposed: readonly ProcessId[] | null;
  /** As primary, with `dropDead`, by backup: the heartbeats sent since its last confirmation. */
  readonly unanswered: Readonly<Record<ProcessId, number>>;
}

export const rule = rulesOver(({ rules }: Server) => rules, {
  epoch: ['number', 'the epoch in the message'],
  myEpoch: ['number', 'the newest epoch that this server knows', ({ epoch }) => epoch],
  copies: ['number', 'the servers that have stored the write'],
  needed: ['number', 'the copies that the option ack asks for'],
  backups: ['number', 'the backups in contact', ({ inContact }) => inContact.length],
  minBackups: ['number', 'the option minBackups', ({ options }) => options.minBackups],
  commit: ['number', 'the server’s commit index', ({ commit }) => commit],
  wanted: ['number', 'the index that the read must see'],
});

export const DURABLE = [
  'epoch',
  'primary',
  'log',
  'logEpoch',
  'commit',
  'inherited',
  'rolledBack',
  'members',
  'version',
  'proposed',
] as const;

export function createServer({ id, processes, options, rules }: Input): Server {
  const servers = serversOf(processes);
  return {
    id,
    options,
    rules,
    monitor: processes.find(isMonitor) ?? id,
    peers: servers.filter((server) => server !== id),
    epoch: 1,
    primary: servers[0] ?? id,
    log: PersistentVector.empty(),
    logEpoch: 1,
    commit: 0,
    inherited: 0,
    rolledBack: [],
    divergesAt: 0,
    held: [],
    confirmed: {},
    resendAfter: {},
    inContact: [],
    members: servers,
    version: 0,
    proposed: null,
    unanswered: {},
  };
}

/** Enters an epoch, and forgets what it knew as the primary or backup of the one before. */
export function inEpoch(state: Server, epoch: number, primary: ProcessId | null): Server {
  return {
    ...state,
    epoch,
    primary,
    divergesAt: 0,
    confirmed: {},
    resendAfter: {},
    inContact: [],
    version: 0,
    proposed: null,
    unanswered: {},
  };
}
