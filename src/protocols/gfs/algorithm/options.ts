/** What a scenario can choose: options and operations. */
import type { OptionsOf, OwnOperation, ProcessId, ProcessInput } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';

export const PAPER = 'Ghemawat, Gobioff, Leung 2003';
/** A longer record does not fit into a cell of the picture. */
const LONGEST_RECORD = 16;

export const options = defineOptions({
  lease: {
    title: 'Lease',
    hint: 'How long a replica stays primary without an extension. In GFS it is 60 s.',
    fallback: 1000 * MS,
  },
  heartbeat: {
    title: 'Heartbeat interval',
    hint: 'How often a chunkserver reports its version. The master stops listing one that misses three reports.',
    fallback: 100 * MS,
    perProcess: true,
  },
  writeTimeout: {
    title: 'Write timeout',
    hint: 'How long the primary waits for the secondaries before it reports an error to the client.',
    fallback: 100 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isMaster(id)),
  },
  cacheTimeout: {
    title: 'Cache timeout',
    hint: 'How long a client uses the master’s list of replicas before it asks for a new one.',
    fallback: 5000 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  ...CLIENT_OPTIONS,
});

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'record-append',
    takes: { text: 'text' },
    check: ({ text }) => checkRecord(String(text)),
    example: 'record-append text=milk',
    hint: 'Appends the record at least once, and returns the offset that the primary picked.',
  },
  {
    op: 'read-chunk',
    takes: { nearest: 'server' },
    optional: ['nearest'],
    check: ({ nearest = '' }) =>
      isMaster(String(nearest)) ? 'the master stores no records: nearest must name a replica, such as S1' : undefined,
    example: 'read-chunk',
    hint: 'Reads the end of the chunk from one replica: from the nearest, if the client’s list has it.',
  },
];

function checkRecord(record: string): string | undefined {
  if (record.trim() === '') return 'a record cannot be blank';
  const { length } = [...record];
  return length > LONGEST_RECORD
    ? `a record has at most ${LONGEST_RECORD} characters, and this one has ${length}`
    : undefined;
}

export type GfsInput = ProcessInput<OptionsOf<typeof options>>;
export type Settings = Pick<GfsInput, 'id' | 'options' | 'rules'>;

export function isMaster(process: ProcessId): boolean {
  return process.startsWith('M');
}

export function masterOf(processes: readonly ProcessId[]): ProcessId {
  return processes.find(isMaster) ?? '';
}

export function serversOf(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((id) => !isMaster(id));
}
