/** Raft as an exam tells it: the terms and logs that a row of leaders leaves behind. */

import type { ExamAction, ExamModel, HeldRun, StateTable, TakenStep } from '../../toolkit.ts';
import { termsOf } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { log as logTitle, term as termTitle } from '../strings.ts';
import { election, highestTerm, replication, type ServerRow, write } from './actions.ts';
import { idsOf, lastTerm, majorityOf, votersFor } from './logs.ts';
import { emptyStart } from './starts.ts';
import * as strings from './strings.ts';
import { tellEvent, tellOldEntries } from './tell.ts';

export type Servers = readonly ServerRow[];

export const model: ExamModel<Servers> = {
  start: () => emptyStart(5),
  situation: ({ processes }) => strings.startsEmpty(processes.length),
  arrows: { RequestVote: 'dashed', AppendEntries: 'solid' },
  actions: divergingActions,
  read: serversIn,
  show: (servers) => [
    {
      columns: [{ title: termTitle }, { title: logTitle }],
      rows: servers.map(({ id, term, log }) => ({ name: id, cells: [term, log] })),
    },
  ],
  tell: (event, trace) => tellOldEntries(event) ?? tellEvent(event, trace),
};

export function serversIn(run: HeldRun): Servers {
  return run.scenario.processes.map((id) => {
    const { term, log, commitIndex, leader } = run.stateOf(raftProcess, id);
    const isUp = run.isUp(id);
    return { id, term, log: termsOf(log), commitIndex, isUp, isLeader: isUp && leader === id };
  });
}

export function showWithCommitIndex(servers: Servers): readonly StateTable[] {
  return [
    {
      columns: [
        { title: termTitle, takes: 'number' },
        { title: logTitle, takes: 'list' },
        { title: strings.commitColumn, takes: 'number' },
      ],
      rows: servers.map(({ id, term, log, commitIndex }) => ({ name: id, cells: [term, log, commitIndex] })),
    },
  ];
}

/** Every election is won and few followers are reached, so that a few random steps give logs that differ. */
function divergingActions(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const servers = serversIn(run);
  const up = servers.filter(({ isUp }) => isUp);
  const needed = majorityOf(servers) - 1;
  const leader = up.find(({ isLeader, term }) => isLeader && term === highestTerm(run));
  const isNew = taken.at(-1)?.action.startsWith('outbid');
  const elections = up.flatMap((one) => {
    const among = idsOf(votersFor(one.log, up)).filter((id) => id !== one.id);
    const weight = isNew || one === leader ? 0 : lastTerm(one.log) === leader?.term ? 0.5 : 1;
    return among.length < needed ? [] : { ...election(run, one, 'outbid'), among, counts: [needed], weight };
  });
  if (leader === undefined) return elections;
  const counts = taken.length === 1 ? [2 * needed] : [0, 0, needed - 1, needed - 1, needed];
  return [
    ...elections,
    { ...write(run, leader.id), counts, weight: 1.5 },
    { ...replication(run, leader.id), counts: [needed], weight: isNew && leader.term > 2 ? 0.6 : 0 },
  ];
}
