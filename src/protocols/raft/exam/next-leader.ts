/** Who can be elected after the leader has failed? The student works out the logs first. */

import { restartAction } from '../../common/exam-actions.ts';
import { type ExamAction, exam, type HeldRun, isSame, joined, type Possibility } from '../../toolkit.ts';
import { hasConflict, idsOf, logText, majorityOf, type ServerLog, votersFor } from './logs.ts';
import { model, type Servers, serversIn } from './model.ts';
import * as strings from './strings.ts';

export const nextLeader = exam<Servers>({
  form: 'possible',
  id: 'possible-leaders',
  title: strings.leadersTitle,
  asks: strings.leadersAsks,
  model: {
    ...model,
    note: strings.stepsNote,
    actions: (run, taken) => [...model.actions(run, taken), failure(run, taken.at(-1)?.by ?? '')],
  },
  steps: [8, 9],
  shows: 'steps',
  closing: 'fail',
  interest(servers, taken) {
    const left = servers.filter(({ id }) => id !== taken.at(-1)?.by);
    if (!hasConflict(left) || taken.at(-1)?.action.startsWith('outbid')) return 0;
    const wins = (voters: Servers) => voters.length >= majorityOf(servers);
    const isLengthMisleading = left.some(
      ({ log }) => wins(votersFor(log, left)) !== wins(left.filter((one) => one.log.length <= log.length)),
    );
    const losing = left.filter(({ log }) => !wins(votersFor(log, left))).map(({ log }) => logText(log));
    return Number(isLengthMisleading && new Set(losing).size === losing.length);
  },
  possibilities: (servers) => servers.filter(({ isUp }) => isUp).map((one) => victory(one, servers)),
});

/** No leader and no entry under way is left, so no log changes before the next election is won. */
function failure(run: HeldRun, leader: string): ExamAction {
  return {
    id: 'fail',
    by: leader,
    weight: 0,
    play() {
      run.loseAll({});
      run.move({ kind: 'crash', process: leader });
      for (const { id, isUp } of serversIn(run)) if (isUp) restartAction(run, id).play([]);
      return strings.failsForGood(leader);
    },
  };
}

function victory({ id, log }: ServerLog, servers: Servers): Possibility<Servers> {
  const up = servers.filter(({ isUp }) => isUp);
  const voters = votersFor(log, up);
  const ahead = up.filter((one) => !voters.includes(one));
  const withLog = (one: ServerLog) => `${one.id} ${logText(one.log)}`;
  const whyNot = `${strings.isBehind(logText(log), ahead.map(withLog))} ${strings.tooFewVotes(voters.length, majorityOf(servers))}`;
  return {
    words: id,
    whyNot: voters.length < majorityOf(servers) ? whyNot : undefined,
    why: joined([
      strings.isUpToDate(logText(log), voters.filter((one) => one.id !== id).map(withLog)),
      voters.some((one) => one.log.length > log.length) && strings.termBeforeLength,
      ahead.length > 0 && strings.needsNoVote(idsOf(ahead)),
    ]),
    // With another log, it would have followed another leader first.
    isReached: (later) => later.some((one) => one.id === id && one.isLeader && isSame(one.log, log)),
    plan: (take) => take(`outbid ${id}`, idsOf(voters)),
  };
}
