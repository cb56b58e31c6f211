/** The final balances, and whether the audits were right. */
import { joined } from '../../../core/base/words.ts';
import type { OutcomeTelling, RunSoFar, Trace, World } from '../../../core/sim/define.ts';
import { ACCOUNTS, type Account, dollars } from '../algorithm/accounts.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { openingBalance, openingTotal } from '../algorithm/options.ts';
import { phaseIn } from '../algorithm/server.ts';
import { isRetry, lastTakeOver, leaderOf, missedBy, stepsOfGroup } from './history.ts';
import { clockRisk, diskRisk } from './risk.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { trace, scenario } = run;
  const stale = staleAudits(trace);
  if (stale > 0) {
    const text = `${stale === 1 ? 'An audit' : `${stale} audits`} returned outdated balances.`;
    const risk = clockRisk(run);
    return { result: 'allowed', title: 'Old balances', text: joined([text, risk?.text]), risk };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has begun a transfer or an audit.' };
  const audits = stepsIn('audit', trace);
  const total = openingTotal(scenario);
  const isRight = audits.length > 0 && audits.every(({ detail }) => detail.total === total);
  const balances = `Alice has ${dollars(balanceOf(run, 'Alice'))}, and Bob has ${dollars(balanceOf(run, 'Bob'))}.`;
  const isFree = ACCOUNTS.every((account) => phaseIn(world, leaderOf(trace, account)) === 'free');
  const done = lastStep('transferred', trace);
  const text = joined([
    done && isRetry(done.detail.transfer, trace) && 'An aborted transfer was tried again, and committed.',
    balances,
    isRight && `${audits.length === 1 ? 'The' : 'Every'} audit counted the right total, ${dollars(total)}.`,
    isRight && done && whyNoneIsMissed(trace),
  ]);
  return {
    result: 'fine',
    title: 'Final balances',
    text,
    risk: clockRisk(run) ?? diskRisk(run),
    ...(isFree && { safe: `No account is locked. ${balances}` }),
  };
}

function whyNoneIsMissed(trace: Trace): string | false {
  const audit = lastStep('begin-audit', trace);
  const done = audit && lastStep('transferred', trace, ({ id }) => id < audit.id);
  if (!done) return 'No audit began after a transfer was done.';
  const read = audit.detail.timestamp;
  const written = done.detail.timestamp;
  return read >= written && `The last audit’s timestamp, ${read}, is not below the transfer’s, ${written}.`;
}

function balanceOf({ trace, scenario }: RunSoFar, account: Account): number {
  const finished = stepsOfGroup('finish', trace, account).findLast(({ detail }) => detail.version);
  const change = lastTakeOver(trace, account);
  const last = (finished?.id ?? -1) > (change?.id ?? -1) ? finished : change;
  return last?.detail.version?.balance ?? openingBalance(scenario, account);
}

export function staleAudits(trace: Trace): number {
  if (stepsIn('transferred', trace, { latest: 1 }).length === 0) return 0;
  return stepsIn('audit', trace).filter(({ id, detail }) => missedBy(detail, trace.prefix(id + 1))).length;
}
