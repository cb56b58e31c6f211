/** How the transactions ended. Three-phase commit shares it. */
import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { OutcomeTelling, Risk, RunSoFar, Trace, World } from '../../toolkit.ts';
import { count, listOf, statesIn } from '../../toolkit.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import type { NamedDatabase } from '../algorithm/database.ts';
import { type Resolution, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { participant } from '../algorithm/participant.ts';
import { atomicity } from '../claims/claims.ts';
import { forgottenTransactions, votesAndDecisions } from './history.ts';
import { databasesText, tellDecidedBefore } from './tell-shared.ts';

const MAX_NAMED = 4;

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const databases = statesIn(participant, world);
  const usual = outcomeWith(databases, run);
  if (usual.result !== 'fine') return usual;
  const ignoring = databases.map(tellDecidedBefore).find(Boolean);
  if (ignoring) return { result: 'allowed', text: ignoring };
  const unwilling = databases.filter(({ options }) => options.vote === 'no').map(({ id }) => id);
  const yes = stepsIn('vote', run.trace).find(({ process, detail }) => detail.yes && unwilling.includes(process));
  if (yes)
    return {
      result: 'allowed',
      text: say`${yes.process} was not willing to commit transaction ${yes.detail.txn}, but voted yes.`,
    };
  const kept = statesIn(coordinator, world).flatMap(({ unconfirmed }) =>
    unconfirmed.filter(({ by }) => by.length === 0),
  );
  if (kept.length === 0) return { ...usual, risk: diskRisk(run) };
  const text = say`The coordinator’s log only grows: it keeps ${count(kept.length, 'commit')} that every database has confirmed.`;
  return { result: 'allowed', text };
}

/** Without its record of a commit, the coordinator presumes an abort. */
function diskRisk(run: RunSoFar): Risk | undefined {
  const commit = stepsIn('decide', run.trace).find(
    ({ process, at, detail }) => isCoordinator(process) && detail.outcome === 'commit' && at < wipedAt(run, process),
  );
  if (commit === undefined) return undefined;
  const text = say`${commit.process} lost its disk, so it answers “abort” if a database has not heard of its commit by then.`;
  return { text, damage: atomicity.id };
}

export function outcomeWith(databases: readonly NamedDatabase[], run: RunSoFar): OutcomeTelling {
  const { decisions, commits, aborts, splits } = endings(run);
  const harm = (text: Words): OutcomeTelling => ({ result: 'allowed', text });
  const reused = stepsIn('begin', run.trace).find(({ detail }, index) => detail.txn <= index);
  if (reused)
    return harm(
      say`${reused.process} lost its disk, and gave the number ${reused.detail.txn} to a second transaction.`,
    );
  if (splits.length > 0)
    return harm(say`Transaction ${splits[0]} was committed by some and aborted by others. It is not atomic.`);
  const [lost] = lostCommits(databases, run.trace);
  if (lost) return harm(lost);
  const unknown = forgottenTransactions(run.trace).find((txn) => commits.includes(txn));
  if (unknown)
    return harm(
      say`Transaction ${unknown} was committed, but the coordinator has no record of it. So a retry can write the same value again.`,
    );
  if (decisions.length === 0)
    return { result: 'open', text: 'No transaction has been decided.', safe: 'Nothing is decided.' };
  const locked = databases.filter(({ prepared }) => prepared !== null).map(({ id }) => id);
  const rest =
    locked.length === 0 ? say`and no data stay locked` : say`but a decision has not reached ${databasesText(locked)}`;
  return {
    result: 'fine',
    text: say`${tellEndings(commits, aborts)}. No database decided otherwise, ${rest}.`,
    safe: 'No two databases disagree.',
  };
}

/** A few transactions that end differently are named, and others are counted. */
function tellEndings(commits: readonly number[], aborts: readonly number[]): Words {
  if (commits.length === 0) return say`${count(aborts.length, 'transaction')} aborted`;
  const committed = say`${count(commits.length, 'transaction')} committed`;
  if (aborts.length === 0) return committed;
  if (commits.length + aborts.length > MAX_NAMED)
    return say`${committed} and ${count(aborts.length, 'transaction')} aborted`;
  const named = (txns: readonly number[]) => `${txns.length > 1 ? 's' : ''} ${listOf(txns.map(String))}`;
  return say`Transaction${named(aborts)} aborted, and transaction${named(commits)} committed`;
}

export function endings(run: RunSoFar) {
  const { decisions } = votesAndDecisions(run);
  const ended = (outcome: Resolution) =>
    new Set(decisions.filter(({ detail }) => detail.outcome === outcome).map(({ detail }) => detail.txn));
  const commits = [...ended('commit')];
  const aborts = ended('abort');
  return { decisions, commits, aborts: [...aborts], splits: commits.filter((txn) => aborts.has(txn)) };
}

/** For each database, the first committed transaction that it knows nothing of. */
function lostCommits(databases: readonly NamedDatabase[], trace: Trace): readonly Words[] {
  const commits = stepsIn('decide', trace).filter(({ detail }) => detail.outcome === 'commit');
  return databases.flatMap(({ id, prepared, decided }) => {
    const lost = commits.find(({ detail: { txn } }) => prepared?.txn !== txn && decided.get(String(txn)) === undefined);
    return lost ? say`Transaction ${lost.detail.txn} was committed, but ${id} has no record of it.` : [];
  });
}
