/** The messages and steps of GFS. "Step 1" to "step 7" are those of the paper's figure 2 (§3.1). */
import type { AtStep, EventsOf, Micros, ProcessId, StepsOf, WithReading } from '../../toolkit.ts';
import { abridged, count, listOf, message, roundedLength, vocabularyOf } from '../../toolkit.ts';
import { type FileRecord, NO_REPLICA, type Placed, quoted, type Slot } from './chunk.ts';

type Ids = readonly ProcessId[];
type Version = { readonly version: number };
type Attempt = { readonly request: number; readonly attempt: number };
/** `sentAt` is a reading of the chunkserver's clock. */
export type Report = Version & { readonly sentAt: Micros };
/** `until` is a reading of the primary's clock. */
export type Lease = Version & { readonly primary: ProcessId; readonly replicas: Ids; readonly until: Micros };
/** A reader is not told the primary. */
export type Locations = Version & { readonly primary: ProcessId | null; readonly replicas: Ids };
export type Mutation = Placed & Version;
export type Refusal = 'no lease' | 'no data' | 'wrong version';
type Content = { readonly request: number; readonly first: number; readonly slots: readonly Slot[] };

/** `1, 2 or 3` for S1, S2 and S3. */
export function numbersOf(replicas: Ids): string {
  return listOf(replicas.map((id) => id.replace(/^S(?=\d)/, ''))).replace(' and ', ' or ');
}

export const messages = {
  /** Step 1. */
  Locate: message<Attempt & { readonly toAppend: boolean }>({
    caption: ({ toAppend }) => (toAppend ? 'who is primary?' : 'which replicas?'),
  }),
  /** Step 2. */
  Locations: message<Locations & { readonly request: number }>({
    reply: true,
    caption: ({ primary, replicas }) => (primary ? `primary: ${primary}` : `use replica ${numbersOf(replicas)}`),
  }),
  /** Step 3. Each replica passes the data on to the next of `chain` (§3.2). */
  Push: message<{ readonly record: FileRecord; readonly chain: Ids }>({
    tone: 'following',
    caption: ({ record }) => `data: ${record.text}`,
  }),
  Pushed: message<{ readonly request: number }>({ reply: true, tone: 'following', caption: () => 'got data' }),
  /** Step 4. Here and in `Write`, the record only names data that the receiver must have in its buffer. */
  Append: message<Version & { readonly record: FileRecord; readonly attempt: number }>({
    tone: 'leading',
    caption: ({ record, attempt }) => `${attempt > 1 ? 'retry' : 'append'} ${record.text}`,
  }),
  /** Step 5. */
  Write: message<Mutation>({ tone: 'leading', caption: ({ record, offset }) => `${record.text} at ${offset}` }),
  /** Step 6. */
  Written: message<Version & { readonly offset: number; readonly ok: boolean }>({
    reply: true,
    tone: 'leading',
    caption: ({ ok }) => (ok ? 'written' : 'refused'),
  }),
  /** Step 7 is one of these two. */
  Appended: message<{ readonly request: number; readonly offset: number }>({
    reply: true,
    tone: 'leading',
    caption: () => 'success',
  }),
  Failed: message<Attempt & { readonly reason: Refusal | 'error' }>({ reply: true, caption: ({ reason }) => reason }),
  Read: message<Attempt & Version>({ caption: () => 'read' }),
  Records: message<Content>({
    reply: true,
    caption: ({ slots }) =>
      slots.length > 2 ? 'records' : abridged(slots.map((slot) => slot?.text ?? 'hole').join(', '), 16) || 'no records',
  }),
  Heartbeat: message<Report & { readonly wantsExtension: boolean }>({
    routine: () => true,
    caption: ({ version }) =>
      version === NO_REPLICA ? 'no chunk' : version > 0 ? `I have version ${version}` : 'heartbeat',
  }),
  /** Only a replica that has at least the `current` version may take the new one. */
  NewVersion: message<Version & { readonly current: number }>({
    tone: 'seeking',
    caption: ({ version }) => `version ${version}`,
  }),
  VersionStored: message<Report>({ reply: true, tone: 'seeking', caption: () => 'stored' }),
  Lease: message<Lease & { readonly isExtension: boolean }>({
    tone: 'seeking',
    routine: ({ isExtension }) => isExtension,
    caption: ({ isExtension }) => (isExtension ? 'extension' : 'lease'),
  }),
};

export const steps = {
  grant: (who: ProcessId, { primary, version }: Lease) => `${who} grants ${primary} a lease for version ${version}`,
  locate: (who: ProcessId, { client, replicas }: Locations & { readonly client: ProcessId }) =>
    `${who} tells ${client} that the chunk is on ${listOf(replicas)}`,
  wait: (
    who: ProcessId,
    { left }: { readonly primary: ProcessId | null; readonly absent: Ids; readonly left: Micros },
  ) => `${who} grants no new lease for another ${roundedLength(left)}`,
  suspect: (who: ProcessId, { server }: { readonly server: ProcessId }) => `${who} misses the heartbeats of ${server}`,
  relist: (who: ProcessId, { server }: { readonly server: ProcessId }) => `${who} lists ${server} again`,
  adopt: (who: ProcessId, { server, version }: Version & { readonly server: ProcessId; readonly before: number }) =>
    `${who} adopts version ${version} from ${server}`,
  stale: (
    who: ProcessId,
    { server, version, current }: Version & { readonly server: ProcessId; readonly current: number },
  ) =>
    version < current ? `${who} learns that ${server} lacks version ${current}` : `${who} counts ${server} as stale`,
  lease: (who: ProcessId, { left }: Version & { readonly left: Micros; readonly isNew: boolean }) =>
    `${who} is primary for the next ${roundedLength(left)}`,
  buffer: (
    who: ProcessId,
    { record }: { readonly record: FileRecord; readonly chain: number; readonly isLast: boolean },
  ) => `${who} keeps ${quoted(record)} in memory`,
  order: (who: ProcessId, { record, offset }: Mutation & { readonly concurrent: Placed | null }) =>
    `${who} picks offset ${offset} for ${quoted(record)}`,
  write: (
    who: ProcessId,
    { record, offset }: Mutation & { readonly replaced: Slot; readonly holes: number; readonly copies: number },
  ) => `${who} writes ${quoted(record)} at offset ${offset}`,
  acknowledge: (who: ProcessId, { record, offset }: Mutation & { readonly replicas: Ids }) =>
    `${who} reports success for ${quoted(record)} at offset ${offset}`,
  fail: (who: ProcessId, { record, offset }: Mutation & { readonly missing: Ids; readonly isRefused: boolean }) =>
    `${who} reports an error for ${quoted(record)} at offset ${offset}`,
  refuse: (who: ProcessId, { sender, reason }: { readonly sender: ProcessId; readonly reason: Refusal }) =>
    `${who} refuses the request of ${sender}: ${reason}`,
  begin: (who: ProcessId, { record }: { readonly request: number; readonly record: Slot }) =>
    `${who} wants to ${record ? `append ${quoted(record)}` : 'read'}`,
  retry: (who: ProcessId, { attempt }: Attempt & { readonly silent: Ids }) => `${who} begins attempt ${attempt}`,
  appended: (who: ProcessId, { record, offset }: Placed) =>
    `${who} learns that ${quoted(record)} is at offset ${offset}`,
  read: (who: ProcessId, { server, slots }: Content & { readonly server: ProcessId; readonly isCached: boolean }) =>
    `${who} reads ${count(slots.length, 'slot')} from ${server}`,
};

export type GfsEvent = EventsOf<typeof messages> & WithReading;
export type Of<Type extends GfsEvent['type']> = Extract<GfsEvent, { type: Type }>;
export type StepNamed<Name extends keyof typeof steps> = Omit<Extract<StepsOf<typeof steps>, { name: Name }>, 'name'>;
export type At<Name extends keyof typeof steps> = AtStep<Parameters<(typeof steps)[Name]>[1]>;
export const { send, step, stepAt, stepOf, stepsIn, lastStep } = vocabularyOf(messages, steps);
