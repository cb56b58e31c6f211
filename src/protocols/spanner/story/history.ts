/** The recent past of the accounts and audits, read from the trace for sentences and figures. */
import { type EventId, eventsOfKind, type ProcessId, type Trace } from '../../../core/sim/define.ts';
import { ACCOUNTS, type Account, accountOf, GROUPS } from '../algorithm/accounts.ts';
import { type Audit, type AuditResult, idOf, type steps, stepsIn, type Transfer } from '../algorithm/messages.ts';

/** Enough for one transaction of each of eight clients, in both groups. */
export const RECENT = { latest: 16 };

export function stepsOfGroup<Name extends keyof typeof steps>(name: Name, trace: Trace, account: Account) {
  return stepsIn(name, trace, RECENT).filter(({ process }) => accountOf(process) === account);
}

export function lastTakeOver(trace: Trace, account: Account) {
  return stepsIn('take-over', trace).findLast(({ process }) => accountOf(process) === account);
}

/** The server that last began to lead the group. It may be down. */
export function leaderOf(trace: Trace, account: Account): ProcessId {
  return lastTakeOver(trace, account)?.process ?? GROUPS[account][0];
}

export function isAbout(transfer: Transfer) {
  return ({ detail }: { readonly detail: { readonly transfer: Transfer } }) => idOf(detail.transfer) === idOf(transfer);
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

/** Why a group may have forgotten a commit without any flaw. */
export function hasLostDisk(trace: Trace, account: Account): boolean {
  return eventsOfKind(trace, 'restart')
    .map((id) => trace.seen(id))
    .some((event) => 'wiped' in event && accountOf(event.process ?? '') === account);
}

/** A transfer that was done before the audit began, and that the audit does not show. */
export function missedBy(audit: AuditResult, trace: Trace) {
  const begun = stepsIn('begin-audit', trace, { process: audit.client, latest: 2 }).find(isPartOf(audit));
  const [done] = stepsIn('transferred', trace, { events: begun?.id ?? 0, latest: 1 });
  return done && ACCOUNTS.some((account) => audit[account].timestamp < done.detail.timestamp) ? done : undefined;
}

/** The replaced leader that alone got a client's last request to a silent group, before the step `ask-again`. */
export function oldLeaderAsked(trace: Trace, step: EventId, silent: readonly Account[]): ProcessId | undefined {
  const lane = trace.lane(step);
  const sends: EventId[] = [];
  for (let counter = trace.vector(step, lane); counter > 0; counter--) {
    const id = trace.tick(lane, counter);
    if (trace.at(id) < trace.at(sends[0] ?? id)) break;
    if (trace.kind(id) === 'send') sends.push(id);
  }
  const asked = sends.map((id) => trace.lanes[trace.to(id)] ?? '');
  const past = trace.prefix(step);
  return silent
    .filter((account) => !asked.includes(leaderOf(past, account)))
    .flatMap((account) => asked.filter((server) => accountOf(server) === account))
    .find((process) => stepsIn('take-over', past, { process, latest: 1 }).length > 0);
}
