/** The sentences about audits. */
import { say, type Words } from '#say';
import { MS, roundedLength, type Telling } from '../../toolkit.ts';
import { accountOf, dollars, otherThan } from '../algorithm/accounts.ts';
import { auditTimestamp } from '../algorithm/client.ts';
import { commitTimestamp, hasPassed } from '../algorithm/commit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { epsilonOf, openingTotal } from '../algorithm/options.ts';
import { canRead, newestFits } from '../algorithm/reads.ts';
import { type At, isPartOf, missedBy, RECENT } from './history.ts';

const MISSED = say`A transfer was done before the audit began, but the audit <fault>misses the transfer</fault>.`;

export function ofAuditStart({ who, detail: { timestamp }, scenario }: At<'begin-audit'>): Telling {
  const now = say`timestamp ${timestamp}`;
  const text = say`${who} asks for both balances at <now>${now}</now>: its clock plus ε, a margin of ${roundedLength(epsilonOf(scenario))} for clock errors. It takes no locks.`;
  const plain = say`${who} asks for both balances at ${now}.`;
  return { text, plain, title: `Audit at ${now}`, weight: 'key', focus: { chain: 0 } };
}

export function ofWaitingRead({ who, detail: { timestamp, behind } }: At<'read-wait'>): Telling {
  const reason =
    behind === null
      ? say`its lease as leader does not reach that time`
      : say`an unfinished transfer may still change it`;
  return {
    text: say`${who} cannot tell the balance at <now>timestamp ${timestamp}</now> yet: ${reason}. So the audit waits.`,
    title: `Read of ${accountOf(who)} waits`,
    weight: 'key',
    rule: canRead,
    focus: { chain: 1 },
  };
}

export function ofRead({ event, who, detail: { timestamp, version, newest }, past, decided }: At<'read'>): Telling {
  const account = accountOf(who);
  const balance = dollars(version.balance);
  const now = say`answers ${balance}`;
  const usual = { title: `Audit reads ${account}: ${balance}`, focus: { chain: 1 } };
  const key = { ...usual, weight: 'key', plain: say`For timestamp ${timestamp}, ${who} ${now}.` } as const;
  if (decided(newestFits)?.departs || decided(canRead)?.departs)
    return { ...key, text: say`${who} ignores the audit’s timestamp and <now>${now}</now>, its newest version.` };
  if (newest.timestamp > version.timestamp) {
    const text = say`${account} has ${dollars(newest.balance)} from timestamp ${newest.timestamp} on. But the audit asks for timestamp ${timestamp}, so ${who} <now>${now}</now>.`;
    return { ...key, text, rule: newestFits };
  }
  if (past.word(past.cause(event.id)) !== 'Read')
    return {
      ...key,
      text: say`${who} need not wait any longer. For timestamp ${timestamp} it <now>${now}</now>.`,
      rule: canRead,
    };
  return { ...usual, text: say`${who} <now>${now}</now>, the balance at timestamp ${timestamp}.` };
}

export function ofAudit(at: At<'audit'>): Telling {
  const { detail, scenario, past, departed } = at;
  const { total, Alice, Bob } = detail;
  const counted = { type: 'Balance', where: (one: { attempt: number }) => one.attempt === detail.attempt };
  const focus = { chain: 0, effects: false, counted };
  if (total !== openingTotal(scenario)) {
    const older = Alice.timestamp < Bob.timestamp ? 'Alice' : 'Bob';
    const cause =
      departed(newestFits) || departed(canRead)
        ? say`Each server returns its newest version: ${older}’s from before a transfer, ${otherThan(older)}’s from after it.`
        : say`Only one account has all transfers.`;
    const plain = say`The audit <fault>counts ${dollars(total)}</fault> instead of ${dollars(openingTotal(scenario))}.`;
    return {
      text: say`${cause} ${plain}`,
      assumes: [commitTimestamp, canRead, newestFits],
      plain,
      title: 'Wrong total',
      weight: 'harm',
      focus,
    };
  }
  const missed = missedBy(detail, past);
  if (missed !== undefined) {
    const text = whyMissed(at, missed);
    return {
      text,
      assumes: [auditTimestamp, commitTimestamp, hasPassed],
      plain: MISSED,
      title: 'Audit misses a transfer',
      weight: 'harm',
      focus,
    };
  }
  const settled = say`the right total, ${dollars(total)}`;
  const text = say`${howItRead(at)}, and gets <settled>${settled}</settled>.`;
  const plain = say`The audit gets ${settled}.`;
  return { text, plain, title: `Total: ${dollars(total)}`, weight: 'key', focus };
}

function whyMissed(
  { who, detail: { timestamp }, departed }: At<'audit'>,
  done: NonNullable<ReturnType<typeof missedBy>>,
): Words {
  const committed = done.detail.timestamp;
  if (committed <= timestamp) return MISSED;
  if (done.at > timestamp * MS)
    return say`The clock of ${who} was slow by more than ε. Its audit began after a transfer was done, but <fault>misses the transfer</fault>: timestamp ${timestamp} is below ${committed}.`;
  if (departed(hasPassed))
    return say`A clock plus its margin gave the transfer a timestamp in the future, ${committed}. ${done.detail.transfer.payer}’s server said “done” without waiting for it, so a later audit <fault>misses the transfer</fault>.`;
  return say`The coordinator’s clock was fast by more than ε, so it said “done” before timestamp ${committed}. A later audit gets the lower timestamp ${timestamp}, and <fault>misses the transfer</fault>.`;
}

function howItRead({ detail: audit, past, departed }: At<'audit'>): Words {
  if (departed(newestFits) || departed(canRead)) return say`The audit adds the two newest versions`;
  const both = say`reads both accounts at timestamp ${audit.timestamp}`;
  const waits = stepsIn('read-wait', past, RECENT).filter(isPartOf(audit));
  const wait = waits.findLast(({ detail }) => detail.behind !== null);
  if (wait) return say`${wait.process} holds the read back until a transfer is finished. The audit ${both}`;
  const reads = stepsIn('read', past, RECENT).filter(isPartOf(audit));
  const newest = reads.map(({ detail }) => detail.newest.timestamp);
  const isOvertaken = (newest.at(-1) ?? 0) > Math.max(audit.timestamp, newest[0] ?? 0);
  return say`${isOvertaken ? say`Money moves between the two reads. But the audit` : 'The audit'} ${both}, without locks`;
}
