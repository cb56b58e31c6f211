/** Each account as a row of versions along the time axis, with the audit's timestamp as a line through both. */

import type { Pair, ProcessId, RunSoFar, Scenario, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { changedRuleIds, MS, roundedLength, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { ACCOUNTS, type Account, dollars, otherThan } from '../algorithm/accounts.ts';
import { stepsIn, type Version } from '../algorithm/messages.ts';
import { epsilonOf, openingBalance } from '../algorithm/options.ts';
import type { Server } from '../algorithm/replica.ts';
import { phaseIn, server } from '../algorithm/server.ts';
import { isAbout, lastAbout, lastTakeOver, leaderOf, stepsOfGroup } from '../story/history.ts';
import { auditElements, LANES, latestAudit, outside, type ShownAudit } from './audit-elements.ts';

/** The axis grows in steps of this length, so that it seldom moves. */
const PAGE = 250 * MS;
/** A transaction leaves the picture if it ended this long before the latest one began. */
const MEMORY = 500 * MS;

export function versionsChart(world: World, run: RunSoFar): Scene {
  const { trace, scenario } = run;
  const audit = latestAudit(trace, world.at);
  const auditor = audit?.begun.process ?? scenario.workload.find(({ op }) => String(op) === 'audit')?.client ?? '';
  const lanes = [leaderOf(trace, 'Alice'), auditor, leaderOf(trace, 'Bob')];
  const range = rangeOf(world, trace, audit);
  const shown = audit && (audit.ended?.at ?? world.at) >= range[0] ? audit : undefined;
  const elementsOf = (account: Account) => {
    const settled: Pair = [range[0], openFrom(world, trace, account) ?? range[1]];
    const versions = versionElements(run, account, settled, range[1] - range[0], shown);
    return [...versions, ...lockElements(world, trace, account, range[1])];
  };
  const marks = [
    ...(shown ? [timestampLine(shown, range, scenario)] : []),
    ...ACCOUNTS.flatMap(elementsOf),
    ...pendingDecision(world, trace),
    ...(shown ? auditElements(shown, run, world.at) : []),
  ];
  return {
    cards: tiles([...scenario.processes, ...scenario.clients], (id) => clockError(world, id)),
    plots: [{ x: timeAxis(...range), y: { from: -0.85, to: 2.7 }, lanes, marks }],
  };
}

/** A margin that is wide enough to be seen on the axis is explained. */
function timestampLine({ begun }: ShownAudit, [from, to]: Pair, scenario: Scenario): XyElement {
  const { timestamp } = begun.detail;
  const epsilon = epsilonOf(scenario);
  const isExplained = epsilon >= PAGE / 10 && !changedRuleIds(scenario).includes('audit-timestamp');
  const origin = isExplained ? ` (its clock + ${roundedLength(epsilon)} margin)` : '';
  const at = Math.min(to, Math.max(from, timestamp * MS));
  return { rule: 'x', at, color: 'now', strong: true, label: `audit’s timestamp: ${timestamp}${origin}` };
}

function clockError({ processes, at }: World, process: ProcessId): string {
  const error = (processes.find(({ id }) => id === process)?.clock.reading ?? at) - at;
  return Math.abs(error) < MS ? '' : `clock ${roundedLength(Math.abs(error))} ${error > 0 ? 'fast' : 'slow'}`;
}

/** The times of the latest audit and the latest transfer. */
function rangeOf(world: World, trace: Trace, audit: ShownAudit | undefined): Pair {
  const [begun] = stepsIn('begin-transfer', trace, { latest: 1 });
  const ends = begun ? stepsIn('finish', trace, { latest: 4 }).filter(isAbout(begun.detail.transfer)) : [];
  const stamps = (['prepare', 'decide'] as const).flatMap((name) =>
    stepsIn(name, trace, { latest: 1 }).map(({ detail }) => (detail.timestamp ?? 0) * MS),
  );
  const spans: Pair[] = [];
  if (begun) spans.push([begun.at, Math.max(ends[1]?.at ?? world.at, ...stamps)]);
  if (audit) spans.push([audit.begun.at, Math.max(audit.ended?.at ?? world.at, audit.begun.detail.timestamp * MS)]);
  const newest = Math.max(0, ...spans.map(([start]) => start));
  const first = Math.min(newest, ...spans.flatMap(([start, end]) => (end > newest - MEMORY ? [start] : [])));
  const from = Math.max(0, Math.floor(first / PAGE - 0.2) * PAGE);
  const last = Math.max(first + 1, ...spans.map(([, end]) => end));
  return [from, from + Math.ceil((1.1 * (last - from)) / PAGE) * PAGE];
}

/** The recent versions as the group's leaders have shown them, oldest first. */
function versionsOf({ trace, scenario }: RunSoFar, account: Account): readonly Version[] {
  const finished = stepsOfGroup('finish', trace, account);
  const change = lastTakeOver(trace, account);
  let versions = [finished[0]?.detail.before ?? { balance: openingBalance(scenario, account), timestamp: 0 }];
  const events = [...finished, ...(change ? [change] : [])].sort((a, b) => a.id - b.id);
  for (const version of events.flatMap(({ detail }) => detail.version ?? []))
    versions = [...versions.filter(({ timestamp }) => timestamp < version.timestamp), version];
  return versions;
}

function versionElements(
  run: RunSoFar,
  account: Account,
  [from, to]: Pair,
  width: number,
  audit: ShownAudit | undefined,
): readonly XyElement[] {
  const versions = versionsOf(run, account);
  const read = audit?.reads[account]?.detail;
  return versions.flatMap(({ balance, timestamp }, index): readonly XyElement[] => {
    const start = Math.max(from, timestamp * MS);
    const end = Math.min(to, (versions[index + 1]?.timestamp ?? Infinity) * MS);
    if (end <= start) return [];
    const isRead = read?.version.timestamp === timestamp;
    const color = !isRead ? 'grey' : timestamp > read.timestamp ? 'fault' : 'now';
    const label = end - start > 0.38 * width ? `${account} has ${dollars(balance)}` : dollars(balance);
    const y = LANES[account];
    const outdated = earlyReport(run.trace, versions[index + 1]?.timestamp) ?? end;
    const bars: readonly XyElement[] =
      start < outdated && outdated < end
        ? [
            { bar: [start, outdated], y, color: 'grey', label: dollars(balance) },
            { bar: [outdated, end], y, color: 'fault', strong: true, label: `still ${dollars(balance)}` },
          ]
        : [{ bar: [start, end], y, color, strong: isRead, label }];
    const before = versions[index - 1];
    if (!before || start === from || index < versions.length - 1 || balance > before.balance) return bars;
    const change = `pays ${otherThan(account)} ${dollars(before.balance - balance)}`;
    const reported = earlyReport(run.trace, timestamp);
    if (reported === undefined)
      return [...flagElements(account, start, `${change} at timestamp ${timestamp}`, 'right'), ...bars];
    return [
      ...flagElements(account, Math.max(from, reported), `${change}: “done”`, 'left'),
      ...flagElements(account, start, `visible from timestamp ${timestamp}`, 'right'),
      ...bars,
    ];
  });
}

/** The state of the group's last leader, unless a crash has ended it. */
function leaderIn(world: World, trace: Trace, account: Account): Server | undefined {
  const leader = leaderOf(trace, account);
  return phaseIn(world, leader) === undefined ? undefined : stateIn(server, world, leader);
}

/** The time from which an unfinished transfer may change the balance. */
function openFrom(world: World, trace: Trace, account: Account): number | undefined {
  const timestamp = leaderIn(world, trace, account)?.lock?.timestamp;
  return timestamp === undefined ? undefined : timestamp * MS;
}

/** An unfinished transfer: first its lock, and then its tentative version. */
function lockElements(world: World, trace: Trace, account: Account, to: number): readonly XyElement[] {
  const leader = leaderIn(world, trace, account);
  if (!leader?.lock) return [];
  const { transfer, timestamp, balance = 0 } = leader.lock;
  const color = 'seeking';
  if (timestamp === undefined) {
    const since = lastAbout('lock', transfer, trace, account)?.at ?? world.at;
    const label = `locked by ${transfer.client}`;
    return [{ bar: [since, world.at], y: outside(account, 0.35), color, label, side: 'right' }];
  }
  const label =
    transfer.payer === account
      ? `${dollars(balance)}, not yet reported`
      : `prepared: ${dollars(balance - transfer.amount)} or ${dollars(balance)}?`;
  const side = account === 'Alice' ? 'above' : 'below';
  return [{ bar: [timestamp * MS, to], y: LANES[account], color, dashed: true, label, side }];
}

/** A decision that the coordinator has reported, and that the prepared group has not received. */
function pendingDecision(world: World, trace: Trace): readonly XyElement[] {
  return ACCOUNTS.flatMap((account): readonly XyElement[] => {
    const transfer = leaderIn(world, trace, account)?.lock?.transfer;
    if (!transfer || phaseIn(world, leaderOf(trace, account)) !== 'prepared') return [];
    const report = lastAbout('finish', transfer, trace, transfer.payer);
    if (!report) return [];
    const label = `the ${report.detail.version ? 'commit' : 'abort'} has not arrived`;
    return [{ point: [world.at, outside(account, 0.35)], color: 'seeking', label, side: 'right' }];
  });
}

/** When the commit with this timestamp was reported, if that was before the timestamp's time. */
function earlyReport(trace: Trace, timestamp: number | undefined): number | undefined {
  if (timestamp === undefined) return undefined;
  return ACCOUNTS.flatMap((account) =>
    stepsOfGroup('finish', trace, account).filter(({ detail }) => detail.transfer.payer === account),
  ).find(({ at, detail }) => detail.version?.timestamp === timestamp && at < timestamp * MS)?.at;
}

function flagElements(account: Account, at: number, label: string, side: 'left' | 'right'): readonly XyElement[] {
  const flag: Pair = [at, outside(account, 0.3)];
  return [
    { curve: [[at, LANES[account]], flag], color: 'green' },
    { dots: [flag], color: 'green', label, side },
  ];
}
