/** The replicated state of one account. Every server of its group computes it from the same log. */
import { countWhile, PersistentMap, PersistentVector, present, unreachable } from '../../toolkit.ts';
import { idOf, type Transfer, type Version, type Write } from './messages.ts';

export type LogRecord =
  | { readonly type: 'lease'; readonly until: number }
  | ({ readonly type: 'prepare' } & Write)
  | ({ readonly type: 'commit' } & Write)
  | { readonly type: 'abort'; readonly transfer: Transfer };

export interface Ledger {
  /** Oldest first. */
  readonly versions: PersistentVector<Version>;
  /** By transfer: its commit timestamp, or null if it was aborted. */
  readonly outcomes: PersistentMap<number | null>;
  readonly prepared: Write | null;
  readonly lastCommit: Write | null;
  /** A leader may serve reads up to this timestamp, and its successor assigns only higher ones (§4.1.1). */
  readonly leaseEnd: number;
}

export function openLedger(balance: number): Ledger {
  const versions = PersistentVector.of([{ balance, timestamp: 0 }]);
  return { versions, outcomes: PersistentMap.empty(), prepared: null, lastCommit: null, leaseEnd: 0 };
}

export function applyRecord(ledger: Ledger, record: LogRecord): Ledger {
  if (record.type === 'lease') return { ...ledger, leaseEnd: Math.max(ledger.leaseEnd, record.until) };
  // The first outcome in the log is final.
  if (outcomeOf(ledger, record.transfer) !== undefined) return ledger;
  switch (record.type) {
    case 'prepare':
      return { ...ledger, prepared: record };
    case 'abort':
      return withOutcome(ledger, record.transfer, null);
    case 'commit': {
      const { transfer, balance, timestamp } = record;
      const versions = ledger.versions.push({ balance, timestamp });
      return { ...withOutcome(ledger, transfer, timestamp), versions, lastCommit: record };
    }
    default:
      return unreachable(record);
  }
}

function withOutcome(ledger: Ledger, transfer: Transfer, timestamp: number | null): Ledger {
  const { outcomes, prepared } = ledger;
  const wasPrepared = prepared !== null && idOf(prepared.transfer) === idOf(transfer);
  return { ...ledger, outcomes: outcomes.set(idOf(transfer), timestamp), prepared: wasPrepared ? null : prepared };
}

export function outcomeOf({ outcomes }: Ledger, transfer: Transfer): number | null | undefined {
  return outcomes.get(idOf(transfer));
}

/** The last version up to the timestamp. The opening balance also counts for all earlier times. */
export function versionAt({ versions }: Ledger, timestamp: number): Version {
  const count = countWhile(versions, (version) => version.timestamp <= timestamp);
  return present(versions.get(Math.max(0, count - 1)), 'version');
}

export function newestIn(ledger: Ledger): Version {
  return versionAt(ledger, Infinity);
}
