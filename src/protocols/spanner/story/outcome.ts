/** The final balances, and whether the audits were right. */
import { say, type Words } from '#say';
import { joined, type OutcomeTelling, type RunSoFar, separated, type Trace, type World } from '../../toolkit.ts';
import { ACCOUNTS, type Account, dollars, otherThan } from '../algorithm/accounts.ts';
import { lastStep, stepsIn, type Version } from '../algorithm/messages.ts';
import { openingBalance, openingTotal } from '../algorithm/options.ts';
import { phaseIn } from '../algorithm/server.ts';
import { isRetry, lastAbout, lastTakeOver, leaderOf, missedBy, stepsOfGroup } from './history.ts';
import { clockRisk, diskRisk } from './risk.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { trace, scenario } = run;
  const stale = staleAudits(trace);
  if (stale > 0) {
    const text = say`${stale === 1 ? 'An audit' : say`${stale} audits`} returned outdated balances.`;
    const risk = clockRisk(run);
    return { result: 'allowed', title: 'Old balances', text: joined([text, risk?.text]), risk };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has begun a transfer or an audit.' };
  const audits = stepsIn('audit', trace);
  const total = openingTotal(scenario);
  const isRight = audits.length > 0 && audits.every(({ detail }) => detail.total === total);
  const balances = say`${separated(
    ACCOUNTS.map((account) => tellBalance(run, account)),
    ', and ',
  )}.`;
  const isFree = ACCOUNTS.every((account) => phaseIn(world, leaderOf(trace, account)) === 'free');
  const done = lastStep('transferred', trace);
  const text = joined([
    done && isRetry(done.detail.transfer, trace) && 'An aborted transfer was tried again, and committed.',
    balances,
    isRight && say`${audits.length === 1 ? 'The' : 'Every'} audit counted the right total, ${dollars(total)}.`,
    isRight && done && whyNoneIsMissed(trace),
  ]);
  return {
    result: 'fine',
    title: 'Final balances',
    text,
    risk: clockRisk(run) ?? diskRisk(run),
    ...(isFree && { safe: say`No account is locked. ${balances}` }),
  };
}

function whyNoneIsMissed(trace: Trace): Words | false {
  const audit = lastStep('begin-audit', trace);
  const done = audit && lastStep('transferred', trace, ({ id }) => id < audit.id);
  if (!done) return 'No audit began after a transfer was done.';
  const read = audit.detail.timestamp;
  const written = done.detail.timestamp;
  return read >= written && say`The last audit’s timestamp, ${read}, is not below the transfer’s, ${written}.`;
}

function versionOf(trace: Trace, account: Account): Version | undefined {
  const finished = stepsOfGroup('finish', trace, account).findLast(({ detail }) => detail.version);
  const change = lastTakeOver(trace, account);
  const last = (finished?.id ?? -1) > (change?.id ?? -1) ? finished : change;
  return last?.detail.version ?? undefined;
}

/** The payer's group applies a commit before the payee's group hears of it. */
function tellBalance({ trace, scenario }: RunSoFar, account: Account): Words {
  const own = versionOf(trace, account);
  const has = say`${account} has ${dollars(own?.balance ?? openingBalance(scenario, account))}`;
  const payer = otherThan(account);
  const stamp = versionOf(trace, payer)?.timestamp ?? 0;
  if (stamp <= (own?.timestamp ?? 0)) return has;
  const paid = lastStep('decide', trace, ({ detail }) => detail.timestamp === stamp && detail.transfer.payer === payer);
  if (paid === undefined || lastAbout('finish', paid.detail.transfer, trace, account)) return has;
  return say`${has} plus ${dollars(paid.detail.transfer.amount)} that is committed but not applied yet`;
}

export function staleAudits(trace: Trace): number {
  if (stepsIn('transferred', trace, { latest: 1 }).length === 0) return 0;
  return stepsIn('audit', trace).filter(({ id, detail }) => missedBy(detail, trace.prefix(id + 1))).length;
}
