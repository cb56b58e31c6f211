/** The recent past of the accounts and audits, read from the trace for sentences and figures. */
import type { AtStep, ProcessId, Trace } from '../../toolkit.ts';
import { ACCOUNTS, type Account, accountOf, GROUPS } from '../algorithm/accounts.ts';
import {
  type Audit,
  type AuditResult,
  idOf,
  lastStep,
  type steps,
  stepsIn,
  type Transfer,
} from '../algorithm/messages.ts';

export type At<Name extends keyof typeof steps> = AtStep<Parameters<(typeof steps)[Name]>[1]>;

/** Enough for one transaction of each of eight clients, in both groups. */
export const RECENT = { latest: 16 };

export function stepsOfGroup<Name extends keyof typeof steps>(name: Name, trace: Trace, account: Account) {
  return stepsIn(name, trace, RECENT).filter(({ process }) => accountOf(process) === account);
}

export function lastTakeOver(trace: Trace, account: Account) {
  return lastStep('take-over', trace, ({ process }) => accountOf(process) === account);
}

/** The server that last began to lead the group. It may be down. */
export function leaderOf(trace: Trace, account: Account): ProcessId {
  return lastTakeOver(trace, account)?.process ?? GROUPS[account][0];
}

export function isAbout(transfer: Transfer) {
  return ({ detail }: { readonly detail: { readonly transfer: Transfer } }) => idOf(detail.transfer) === idOf(transfer);
}

type TransferStep = 'lock' | 'prepared' | 'decide' | 'finish';

export function lastAbout<Name extends TransferStep>(name: Name, transfer: Transfer, trace: Trace, account: Account) {
  return stepsOfGroup(name, trace, account).findLast(isAbout(transfer));
}

export function isRetry(transfer: Transfer, trace: Trace): boolean {
  return lastStep('begin-transfer', trace, isAbout(transfer))?.detail.isRetry === true;
}

export function isPartOf(audit: Audit) {
  return ({ detail }: { readonly detail: Audit }) => idOf(detail) === idOf(audit);
}

/** A commit that an earlier leader of the group reported, and that the latest one did not find. */
export function lostCommit(trace: Trace, account: Account) {
  const change = lastTakeOver(trace, account);
  if (change === undefined) return undefined;
  const { term, version } = change.detail;
  return stepsOfGroup('finish', trace, account).findLast(
    ({ id, detail }) => id < change.id && detail.term <= term && (detail.version?.timestamp ?? 0) > version.timestamp,
  );
}

/** A transfer that was done before the audit began, and that the audit does not show. */
export function missedBy(audit: AuditResult, trace: Trace) {
  const begun = stepsIn('begin-audit', trace, { process: audit.client, latest: 2 }).find(isPartOf(audit));
  const [done] = stepsIn('transferred', trace, { events: begun?.id ?? 0, latest: 1 });
  return done && ACCOUNTS.some((account) => audit[account].timestamp < done.detail.timestamp) ? done : undefined;
}
