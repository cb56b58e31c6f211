/** On the timeline: who has the lease, who believes that it has, and which tokens the resource accepts. */
import type { EventId, LanePeriod, ProcessId, ProtocolSpec, Scan, Scenario, Trace, TrueTime } from '../../toolkit.ts';
import { exactLength } from '../../toolkit.ts';
import { partOf } from '../algorithm/cast.ts';
import { stepAt } from '../algorithm/messages.ts';

export const stepLabels: NonNullable<ProtocolSpec['stepLabels']> = {
  renew: ({ ttl }: { readonly ttl: number }) => ({ text: `renews for ${exactLength(ttl)}`, tone: 'following' }),
  deny: () => ({ text: 'denies', tone: 'neutral' }),
  write: ({ token, accepted }: { readonly token: number; readonly accepted: boolean }) =>
    accepted ? { text: `accepts ${token}`, tone: 'leading' } : { text: `refuses ${token}`, tone: 'seeking' },
};

type Look = Pick<LanePeriod, 'wordings' | 'tone' | 'epoch'>;

/** It is changed while one trace is read. */
interface Reading {
  readonly ended: LanePeriod[];
  readonly open: Map<ProcessId, LanePeriod>;
  /** The clients that believe that they have the lease. */
  readonly beliefs: Set<ProcessId>;
  grant?: { readonly store: ProcessId; readonly client: ProcessId | null } | undefined;
  highest: number;
  /** Under a changed rule the resource need not note or keep a token that it gets. */
  readonly label: string;
}

export function periods({ rules }: Pick<Scenario, 'rules'> = {}): Scan<readonly LanePeriod[]> {
  const label = rules ? 'highest token received' : 'highest token';
  const reading: Reading = { ended: [], open: new Map(), beliefs: new Set(), highest: 0, label };
  return { read: (trace, id) => read(reading, trace, id), result: () => [...reading.ended, ...reading.open.values()] };
}

function read(reading: Reading, trace: Trace, id: EventId): void {
  const kind = trace.kind(id);
  if (kind !== 'step' && kind !== 'crash') return;
  const at = trace.at(id);
  const process = trace.lanes[trace.lane(id)] ?? '';
  const step = stepAt(trace, id);
  if ((kind === 'crash' || step?.name === 'role') && reading.beliefs.delete(process)) change(reading, process, at);
  if (step === undefined) return;
  const { name, detail } = step;
  const isFreed = name === 'role' && partOf(process) === 'store' && detail.role === 'free';
  if (reading.grant && (isFreed || name === 'grant' || name === 'expire' || name === 'release')) {
    change(reading, reading.grant.store, at);
    reading.grant = undefined;
  }
  if (name === 'grant') {
    const { client, token } = detail;
    reading.grant = { store: process, client };
    change(reading, process, at, {
      epoch: token,
      tone: 'leading',
      wordings: [`${client} has the lease, token ${token}`, `${client} has it`, `token ${token}`],
    });
  }
  if (name === 'role' && detail.role === 'holder') reading.beliefs.add(process);
  if ((name === 'read' || name === 'write') && detail.token > reading.highest) {
    reading.highest = detail.token;
    change(reading, process, at, {
      tone: 'neutral',
      epoch: detail.token,
      wordings: [`${reading.label}: ${detail.token}`, `token ${detail.token}`],
    });
  }
  const owner = reading.grant?.client;
  for (const client of reading.beliefs)
    change(reading, client, at, owner && owner !== client ? mistaken(owner) : undefined);
}

function mistaken(owner: ProcessId): Look {
  return { tone: 'fault', wordings: [`but ${owner} has the lease`, `but ${owner} has it`, 'not true'] };
}

/** Ends the period of a process, and begins the next if there is one. */
function change({ open, ended }: Reading, process: ProcessId, at: TrueTime, next?: Look): void {
  const current = open.get(process);
  if (current?.wordings[0] === next?.wordings[0]) return;
  if (current !== undefined) ended.push({ ...current, until: at });
  if (next === undefined) open.delete(process);
  else open.set(process, { ...next, process, from: at, until: Infinity });
}
