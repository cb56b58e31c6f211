/**
 * Can an entry on a majority still be lost, and one on a minority still be committed (Raft, figures 7 and 8)? An entry
 * is given as the log that ends with it.
 */

import { withDistinctReasons } from '../../common/exam-possibilities.ts';
import { exam, joined, type Possibility } from '../../toolkit.ts';
import {
  compareLogs,
  electable,
  idsOf,
  isInConflict,
  lastTerm,
  longestLength,
  majorityOf,
  type ServerLog,
  startsWith,
  type Terms,
  votersFor,
} from './logs.ts';
import { model, type Servers } from './model.ts';
import { startAfter } from './starts.ts';
import * as strings from './strings.ts';

type Logs = readonly ServerLog[];

/**
 * How many of a majority's entries can be lost, and whether some entry can never commit. The case is drawn first,
 * because few random histories end like figure 8.
 */
const CASES = [
  { losable: 0, hasDeadEnd: true },
  { losable: 0, hasDeadEnd: true },
  { losable: 0, hasDeadEnd: false },
  { losable: 1, hasDeadEnd: true },
  { losable: 1, hasDeadEnd: false },
  { losable: 2, hasDeadEnd: false },
];

export const entryFates = exam<Servers>({
  form: 'possible',
  id: 'possible-entries',
  title: strings.entriesTitle,
  asks: strings.entriesAsks,
  model: {
    ...model,
    start(random) {
      const wanted = random.oneOf(CASES);
      return startAfter({ size: 5, terms: 6 }, random, (servers) => isCase(servers, wanted));
    },
    situation: () => strings.entriesSituation,
    note: `${strings.logsNote} ${strings.entriesNote}`,
  },
  steps: [0, 0],
  shows: 'state',
  interest: () => 1,
  possibilities: (servers) => [...losses(servers), ...commits(servers)],
});

function isCase(servers: Logs, { losable, hasDeadEnd }: (typeof CASES)[number]): boolean {
  if (longestLength(servers) > 6) return false;
  const lost = losses(servers);
  if (lost.filter(({ whyNot }) => !whyNot).length !== losable) return false;
  const committed = commits(servers);
  return lost.length + committed.length >= 4 && committed.some(({ whyNot }) => whyNot) === hasDeadEnd;
}

function losses(servers: Logs): readonly Possibility<Servers>[] {
  const all = onMajority(servers).flatMap((entry): Possibility<Servers> | [] => {
    const leader = electable(servers).find(({ log }) => !startsWith(log, entry));
    const secure = onMajority(servers).find((one) => startsWith(one, entry) && isSecure(one, servers));
    if (!leader && !secure) return [];
    return {
      words: strings.isLost(entry.length, lastTerm(entry)),
      whyNot: secure && joined([whySecure(secure, servers), secure.length > entry.length && strings.keepsEarlier]),
      why:
        leader &&
        joined([whyElectable(leader, servers), strings.overwritesMajority(lastTerm(leader.log), lastTerm(entry))]),
      isReached: (later) => holdersOf(entry, later).length === 0,
      plan: takeOver(leader, servers),
    };
  });
  return withDistinctReasons(all).slice(-2);
}

function commits(servers: Logs): readonly Possibility<Servers>[] {
  const all = onMinority(servers).flatMap((entry): Possibility<Servers> | [] => {
    const [leader] = holdersOf(entry, electable(servers));
    const secure = onMajority(servers).find((one) => isInConflict(one, entry) && isSecure(one, servers));
    if (!leader && !secure) return [];
    return {
      words: strings.isCommitted(entry.length, lastTerm(entry)),
      whyNot: secure && joined([whySecure(secure, servers), strings.excludesIt]),
      why: leader && joined([whyElectable(leader, servers), strings.commitsIndirectly]),
      isReached: (later) => later.some(({ log, commitIndex }) => startsWith(log.slice(0, commitIndex), entry)),
      plan: takeOver(leader, servers),
    };
  });
  return withDistinctReasons(all).slice(0, 3);
}

/** One entry of a new term makes every log equal to the leader's, and commits it. */
function takeOver(leader: ServerLog | undefined, servers: Logs): NonNullable<Possibility<Servers>['plan']> {
  const all = idsOf(servers);
  return (take) => leader && take(`outbid ${leader.id}`, all) && take(`write ${leader.id}`, all);
}

/**
 * Whether every later leader has this entry of a majority. It is not enough that all who can win now have it: a leader
 * may replace a holder's later entries with older ones, and the holder then votes for a log that it refused before.
 */
function isSecure(entry: Terms, servers: Logs): boolean {
  return servers.every(({ log }) => startsWith(log, entry) || compareLogs(log, entry) < 0);
}

function whyElectable({ id, log }: ServerLog, servers: Logs): string {
  return strings.canWin(id, idsOf(votersFor(log, servers)));
}

function whySecure(entry: Terms, servers: Logs): string {
  return strings.staysForGood(entry.length, lastTerm(entry), idsOf(holdersOf(entry, servers)));
}

/** By index, without those that every server has. */
function onMajority(servers: Logs): readonly Terms[] {
  return entriesIn(servers).filter((entry) => {
    const { length } = holdersOf(entry, servers);
    return length >= majorityOf(servers) && length < servers.length;
  });
}

/** By server, without those that another entry follows. */
function onMinority(servers: Logs): readonly Terms[] {
  return entriesIn(servers).filter((entry) => {
    const holders = holdersOf(entry, servers);
    return holders.length < majorityOf(servers) && holders.every(({ log }) => log.length === entry.length);
  });
}

function entriesIn(servers: Logs): readonly Terms[] {
  return servers.flatMap(({ log }, place) =>
    log
      .map((_, last) => log.slice(0, last + 1))
      .filter((entry) => servers.findIndex((one) => startsWith(one.log, entry)) === place),
  );
}

function holdersOf(entry: Terms, servers: Logs): Logs {
  return servers.filter(({ log }) => startsWith(log, entry));
}
