/** Terms, logs and commit indices after elections, writes and partial replication. */

import { type ExamAction, exam, type HeldRun, joined, type TakenStep } from '../../toolkit.ts';
import { isCurrentLeader } from '../algorithm/election.ts';
import { deletesRest, hasEnoughCopies, hasPrevious, isOfOwnTerm } from '../algorithm/replication.ts';
import { log as logTitle, term as termTitle } from '../strings.ts';
import { election, highestTerm, replication, write } from './actions.ts';
import { electable, hasConflict, lastTerm, logText, longestLength } from './logs.ts';
import { model, type Servers, serversIn, showWithCommitIndex } from './model.ts';
import { startAfter } from './starts.ts';
import * as strings from './strings.ts';

export const fillIn = exam<Servers>({
  form: 'paper',
  id: 'paper-logs',
  title: strings.fillInTitle,
  asks: strings.fillInAsks,
  model: {
    ...model,
    start: (random) =>
      startAfter({ size: 3, terms: 3 }, random, (servers) => hasConflict(servers) && longestLength(servers) <= 3),
    situation: () => strings.fillInSituation,
    note: `${strings.stepsNote} ${strings.answersNote}`,
    actions,
    show: showWithCommitIndex,
  },
  given: model.show,
  steps: [7, 8],
  rules: [isCurrentLeader, hasPrevious, deletesRest, hasEnoughCopies, isOfOwnTerm],
  columnRules: {
    [termTitle]: strings.termRule,
    [logTitle]: strings.logRule,
    [strings.commitColumn]: strings.commitRule,
  },
  explain: whyCommitLags,
  interest(servers, taken) {
    const leaders = new Set(taken.filter((step) => !isElection(step)).map(({ by }) => by)).size;
    const logs = new Set(servers.map(({ log }) => logText(log))).size;
    const commits = new Set(servers.map(({ commitIndex }) => commitIndex)).size;
    if (leaders < 2 || logs < 2 || commits < 2 || longestLength(servers) > 6) return 0;
    const holdsBack = servers.some(
      ({ id, log, term }) => lastTerm(log) < term && taken.some(({ action }) => action === `replicate ${id}`),
    );
    return logs + commits + (holdsBack ? 3 : 0) - taken.slice(-1).filter(isElection).length;
  },
});

function whyCommitLags(servers: Servers): string {
  const committed = Math.max(...servers.map(({ commitIndex }) => commitIndex));
  const lagging = servers.filter(({ commitIndex }) => commitIndex < committed);
  return joined([
    strings.commitSpreadsLater(committed),
    ...lagging.map(({ id, commitIndex }) => strings.commitStays(id, commitIndex)),
  ]);
}

function isElection({ action }: TakenStep): boolean {
  return action.startsWith('stand');
}

/** Here elections can fail, and a replaced leader goes on. */
function actions(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const servers = serversIn(run);
  const last = taken.at(-1);
  return servers.flatMap((one) => {
    const { id, term, log, isLeader } = one;
    const isCurrent = term === highestTerm(run);
    if (!isLeader) {
      const weight = isCurrent && electable(servers).includes(one) ? 1.5 : 0.3;
      return { ...election(run, one, 'stand'), counts: [1, 1, 2], weight };
    }
    const weight = last?.by === id && isElection(last) ? 6 : 1;
    const isRepeated = last?.action === `replicate ${id}`;
    return [
      { ...write(run, id), counts: isCurrent ? [0, 1, 1, 1] : [1], weight },
      { ...replication(run, id), counts: [1], weight: isRepeated ? 0 : weight * (lastTerm(log) < term ? 0.7 : 0.4) },
    ];
  });
}
