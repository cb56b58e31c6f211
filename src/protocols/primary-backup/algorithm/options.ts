/** What a scenario can choose: options, and which process is the monitor. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  ack: {
    title: 'Acknowledge after',
    hint: 'Who must store a write before the client gets its ok: the primary alone (asynchronous replication), a majority of the servers, or all.',
    fallback: 'majority',
    choices: ['primary', 'majority', 'all'],
  },
  reads: {
    title: 'Reads',
    hint: 'Who answers a read: the primary; a backup, at once; a backup, once it has all that the client has seen (session); or a backup, once it has also caught up with the primary (sync).',
    fallback: 'primary',
    choices: ['primary', 'backup', 'session', 'sync'],
  },
  heartbeat: {
    title: 'Heartbeat',
    hint: 'How often the primary reports to the monitor, and tells the backups where its log ends.',
    fallback: 100 * MS,
    perProcess: true,
  },
  failoverTimeout: {
    title: 'Failover timeout',
    hint: 'How long the monitor waits for a heartbeat before it replaces the primary.',
    fallback: 400 * MS,
    perProcess: true,
    usedBy: ({ processes, options }) => (options.dropDead ? processes : processes.filter(isMonitor)),
  },
  promotable: {
    title: 'May be promoted',
    hint: 'Whether the monitor may make this server the primary: turn it off for one in another region, e.g. "set S2 promotable=false".',
    fallback: true,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isMonitor(id)),
  },
  rollback: {
    title: 'Roll back',
    hint: 'Whether a server removes the writes that the new primary lacks. If not, it keeps them and stops replicating.',
    fallback: true,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isMonitor(id)),
  },
  minBackups: {
    kind: 'integer',
    title: 'Backups in contact',
    hint: 'The primary refuses writes while fewer backups than this have confirmed its log within the maximum lag (min-replicas-to-write in Redis).',
    fallback: 0,
    min: 0,
    max: 14,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isMonitor(id)),
  },
  maxLag: {
    title: 'Maximum lag',
    hint: 'How long a backup counts as in contact after its last confirmation (min-replicas-max-lag in Redis).',
    fallback: 300 * MS,
    needs: { option: 'minBackups', values: 'positive' },
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isMonitor(id)),
  },
  dropDead: {
    title: 'Drop dead servers',
    hint: 'The monitor drops a server that has not answered the primary for the failover timeout. Until it is back, it does not count toward a majority or all, and cannot be promoted.',
    fallback: false,
  },
  ...CLIENT_OPTIONS,
});

export const VIEW_CHANGE = 'Liskov, Cowling: Viewstamped Replication Revisited, 2012, §4.2';

export type Options = OptionsOf<typeof options>;
export type Input = ProcessInput<Options>;
/** What each process keeps of its input. */
export type Settings = Pick<Input, 'options' | 'rules'>;

/** The monitor is told by its name: `M1`. */
export function isMonitor(process: ProcessId): boolean {
  return process.startsWith('M');
}

/** The first of them is the primary of epoch 1. */
export function serversOf(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((process) => !isMonitor(process));
}

/** How many servers must store a write before it is acknowledged, the primary included. */
export function copiesNeeded(ack: Options['ack'], servers: number): number {
  return { primary: 1, majority: Math.floor(servers / 2) + 1, all: servers }[ack];
}
