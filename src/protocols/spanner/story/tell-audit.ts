/** The sentences about audits. */
import { roundedLength } from '../../../core/base/words.ts';
import { MS, type Scenario, type StepsOf, type Telling, type Trace } from '../../../core/sim/define.ts';
import { accountOf, dollars, otherThan } from '../algorithm/accounts.ts';
import { type Audit, type steps, stepsIn } from '../algorithm/messages.ts';
import { epsilonOf, openingTotal } from '../algorithm/options.ts';
import { isPartOf, missedBy, RECENT } from './history.ts';

export type Told<Name> = Extract<StepsOf<typeof steps>, { name: Name }>;

export function tellAuditBegins({ process, detail: { timestamp } }: Told<'begin-audit'>, scenario: Scenario): Telling {
  return {
    text: `${process} asks for both balances at timestamp ${timestamp}: its clock plus ε, a margin of ${roundedLength(epsilonOf(scenario))} for clock errors. It takes no locks.`,
    title: `Audit at timestamp ${timestamp}`,
    weight: 'key',
    phrases: { now: `timestamp ${timestamp}` },
    focus: { chain: 0 },
  };
}

export function tellReadWaits({ process, detail: { timestamp, behind } }: Told<'read-wait'>): Telling {
  const reason =
    behind === null ? 'its lease as leader does not reach that time' : 'an unfinished transfer may still change it';
  return {
    text: `${process} cannot tell the balance at timestamp ${timestamp} yet: ${reason}. So the audit waits.`,
    title: `Read of ${accountOf(process)} waits`,
    weight: 'key',
    phrases: { now: `timestamp ${timestamp}` },
    focus: { chain: 1 },
  };
}

export function tellRead({ id, process, detail }: Told<'read'>, scenario: Scenario, past: Trace): Telling {
  const { timestamp, version, newest } = detail;
  const account = accountOf(process);
  const balance = dollars(version.balance);
  const told = {
    title: `Audit reads ${account}: ${balance}`,
    phrases: { now: `answers ${balance}` },
    focus: { chain: 1 },
  };
  if (scenario.flaws.includes('read-newest'))
    return {
      ...told,
      weight: 'key',
      text: `${process} ignores the audit’s timestamp and answers ${balance}, its newest version.`,
    };
  if (newest.timestamp > version.timestamp)
    return {
      ...told,
      text: `${account} has ${dollars(newest.balance)} from timestamp ${newest.timestamp} on. But the audit asks for timestamp ${timestamp}, so ${process} answers ${balance}.`,
      weight: 'key',
    };
  if (past.word(past.cause(id)) !== 'Read')
    return {
      ...told,
      weight: 'key',
      text: `${process} need not wait any longer. For timestamp ${timestamp} it answers ${balance}.`,
    };
  return { ...told, text: `${process} answers ${balance}, the balance at timestamp ${timestamp}.` };
}

export function tellAudit({ detail }: Told<'audit'>, scenario: Scenario, past: Trace): Telling {
  const { total, Alice, Bob } = detail;
  const focus = {
    chain: 0,
    effects: false,
    counted: { type: 'Balance', where: (one: { attempt: number }) => one.attempt === detail.attempt },
  };
  const readsNewest = scenario.flaws.includes('read-newest');
  if (total !== openingTotal(scenario)) {
    const older = Alice.timestamp < Bob.timestamp ? 'Alice' : 'Bob';
    const fault = `counts ${dollars(total)}`;
    const cause = readsNewest
      ? `Each server returns its newest version: ${older}’s from before a transfer, ${otherThan(older)}’s from after it.`
      : 'Only one account has all transfers.';
    const text = `${cause} The audit ${fault} instead of ${dollars(openingTotal(scenario))}.`;
    return { text, title: 'Wrong total', weight: 'harm', phrases: { fault }, focus };
  }
  const missed = missedBy(detail, past);
  if (missed !== undefined) {
    const text = whyMissed(detail, missed, scenario);
    return { text, title: 'Audit misses a transfer', weight: 'harm', phrases: { fault: 'misses the transfer' }, focus };
  }
  const settled = `the right total, ${dollars(total)}`;
  const how = readsNewest
    ? 'The two newest versions happen to fit together. The audit adds them'
    : howItRead(detail, past);
  return {
    text: `${how}, and gets ${settled}.`,
    title: `Total: ${dollars(total)}`,
    weight: 'key',
    phrases: { settled },
    focus,
  };
}

function whyMissed(
  { client, timestamp }: Audit,
  done: NonNullable<ReturnType<typeof missedBy>>,
  { flaws }: Scenario,
): string {
  const committed = done.detail.timestamp;
  if (committed <= timestamp) return 'A transfer was done before the audit began, but the audit misses the transfer.';
  if (done.at > timestamp * MS)
    return `The clock of ${client} was slow by more than ε. Its audit began after a transfer was done, but misses the transfer: timestamp ${timestamp} is below ${committed}.`;
  if (flaws.includes('no-commit-wait'))
    return `A clock plus its margin gave the transfer a timestamp in the future, ${committed}. ${done.detail.transfer.payer}’s server said “done” without waiting for it, so a later audit misses the transfer.`;
  return `The coordinator’s clock was fast by more than ε, so it said “done” before timestamp ${committed}. A later audit gets the lower timestamp ${timestamp}, and misses the transfer.`;
}

function howItRead(audit: Told<'audit'>['detail'], past: Trace): string {
  const reads = stepsIn('read', past, RECENT).filter(isPartOf(audit));
  const wait = stepsIn('read-wait', past, RECENT)
    .filter(isPartOf(audit))
    .findLast(({ detail }) => detail.behind !== null);
  const both = `reads both accounts at timestamp ${audit.timestamp}`;
  if (wait) return `${wait.process} holds the read back until a transfer is finished. The audit ${both}`;
  const isOvertaken =
    (reads.at(-1)?.detail.newest.timestamp ?? 0) > Math.max(audit.timestamp, reads[0]?.detail.newest.timestamp ?? 0);
  return `${isOvertaken ? 'Money moves between the two reads. But the audit' : 'The audit'} ${both}, without locks`;
}
