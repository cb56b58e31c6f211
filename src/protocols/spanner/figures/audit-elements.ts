/** An audit in the chart of versions: its reads, their waits and answers, and the total. */
import type { EventId, Pair, RunSoFar, Trace, TrueTime, XyElement } from '../../toolkit.ts';
import { MS, messageElements } from '../../toolkit.ts';
import { ACCOUNTS, type Account, dollars } from '../algorithm/accounts.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { openingTotal } from '../algorithm/options.ts';
import { sumText } from '../claims/claims.ts';
import { isPartOf, leaderOf, missedBy, RECENT, stepsOfGroup } from '../story/history.ts';

export const LANES = { Alice: 0, auditor: 1, Bob: 2 } as const;

/** A height beside an account's lane, away from the auditor. */
export function outside(account: Account, distance: number): number {
  return LANES[account] + (account === 'Alice' ? -distance : distance);
}

export type ShownAudit = NonNullable<ReturnType<typeof latestAudit>>;
type Read = NonNullable<ShownAudit['reads'][Account]>;

/** The audit with the latest step. One that ends at this instant comes first. */
export function latestAudit(trace: Trace, now: TrueTime) {
  const ends = stepsIn('audit', trace, RECENT);
  const steps = (['begin-audit', 'read-wait', 'read', 'audit'] as const).flatMap((name) =>
    stepsIn(name, trace, { latest: 1 }),
  );
  const last = ends.findLast(({ at }) => at === now) ?? steps.sort((a, b) => a.id - b.id).at(-1);
  const begun =
    last && stepsIn('begin-audit', trace, { process: last.detail.client, ...RECENT }).find(isPartOf(last.detail));
  if (begun === undefined) return undefined;
  const ended = ends.find(isPartOf(begun.detail));
  const readOf = (account: Account) =>
    stepsOfGroup('read', trace, account)
      .filter(isPartOf(begun.detail))
      .findLast(({ id }) => id < (ended?.id ?? Infinity));
  return { begun, ended, reads: { Alice: readOf('Alice'), Bob: readOf('Bob') } };
}

export function auditElements(audit: ShownAudit, { trace, scenario }: RunSoFar, now: TrueTime): readonly XyElement[] {
  const { ended } = audit;
  const reads = ACCOUNTS.flatMap((account) => readElements(audit, account, trace, now));
  if (ended === undefined) return reads;
  const isStale = missedBy(ended.detail, trace) !== undefined;
  const isWrong = ended.detail.total !== openingTotal(scenario);
  const label = isStale && !isWrong ? 'sees the old balances' : sumText(ended.detail);
  const color = isStale || isWrong ? 'fault' : 'green';
  return [{ dots: [[ended.at, LANES.auditor]], color, strong: true, label, side: 'right' }, ...reads];
}

function readElements(
  { begun, reads }: ShownAudit,
  account: Account,
  trace: Trace,
  now: TrueTime,
): readonly XyElement[] {
  const read = reads[account];
  const first = stepsOfGroup('read', trace, account).find(isPartOf(begun.detail));
  const wait = stepsOfGroup('read-wait', trace, account).findLast(isPartOf(begun.detail));
  const hasWaited = wait !== undefined && wait.at < now;
  const edge = outside(account, hasWaited ? -0.4 : -0.12);
  // The first request, and the retry that reached the leader.
  const requests = new Set([sendAfter(trace, begun.id, ACCOUNTS.indexOf(account))]);
  for (const arrival of [wait, read].flatMap((one) => (one ? [trace.cause(one.id)] : [])))
    if (trace.kind(arrival) === 'receive' && trace.word(arrival) === 'Read') requests.add(trace.cause(arrival));
  const marks = [...requests].flatMap((send) =>
    send < trace.length
      ? messageElements(trace, send, now, [LANES.auditor, edge], {
          label: requestLabel(trace, send, account),
          side: 'left',
        })
      : [],
  );
  const answerOf = ({ id, detail }: Read, color?: string) => {
    const label = dollars(detail.version.balance);
    return messageElements(trace, sendAfter(trace, id), now, [edge, LANES.auditor], { color, label, side: 'right' });
  };
  // An answer that did not arrive explains the retry.
  if (first && first.id !== read?.id) marks.push(...answerOf(first));
  if (wait) {
    const label = wait.detail.behind === null ? 'waits' : 'waits for the transfer';
    const place: XyElement = hasWaited
      ? { bar: [wait.at, [first, read].find((one) => one && one.id > wait.id)?.at ?? now], y: outside(account, -0.28) }
      : { point: [now, outside(account, -0.35)], strong: true };
    marks.push({ ...place, color: 'seeking', label, side: 'right' });
  }
  if (read === undefined || sendAfter(trace, read.id) >= trace.length) return marks;
  const { version, timestamp, newest } = read.detail;
  const color = version.timestamp > timestamp ? 'fault' : 'now';
  const isLookedUp = newest.timestamp > version.timestamp && read.at > newest.timestamp * MS;
  return [...marks, ...(isLookedUp ? lookUpElements(read, account) : []), ...answerOf(read, color)];
}

function lookUpElements({ at, detail: { timestamp } }: Read, account: Account): readonly XyElement[] {
  const corner: Pair = [at, outside(account, 0.33)];
  const label = `looks up the version at ${timestamp}`;
  const side = account === 'Alice' ? 'above' : 'below';
  return [
    { curve: [[at, outside(account, 0.11)], corner], color: 'now' },
    { arrow: [corner, [timestamp * MS, corner[1]]], color: 'now', label, side },
  ];
}

/** The lane is named after the present leader, so any other receiver is named here. */
function requestLabel(trace: Trace, send: EventId, account: Account): string {
  const receiver = trace.lanes[trace.to(send)];
  return receiver === leaderOf(trace, account) ? 'read' : `sent to ${receiver}`;
}

/** The message that follows a step, after skipping some. */
function sendAfter(trace: Trace, step: EventId, skipped = 0): EventId {
  const send = trace.next('send', step + 1);
  return skipped === 0 ? send : sendAfter(trace, send, skipped - 1);
}
