/** The steps of two-phase commit in an exam. Their weights keep some participants in doubt for long. */

import { restartAction } from '../../common/exam-actions.ts';
import { type ExamAction, type HeldRun, listOf, type ProcessId, type TakenStep, type Waiting } from '../../toolkit.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { participant } from '../algorithm/participant.ts';
import { COORDINATOR, isInquiry, PARTICIPANTS, statusOf, transactionsIn } from './state.ts';

/** Each has a cell to fill in. */
const MAX_INQUIRIES = 4;

/** Each client has one transaction. */
export function actions(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const { current, txn } = run.stateOf(coordinator, COORDINATOR);
  const restartWeight = (id: ProcessId) => {
    if (txn === 0 || taken.some(({ action }) => action === `restart ${id}`)) return 0;
    if (id === COORDINATOR) return current ? 1.2 : 2;
    return run.stateOf(participant, id).prepared ? 0.2 : 0;
  };
  return [
    ...(current === null && txn < run.scenario.clients.length ? [begin(run, txn + 1)] : []),
    ...transactionsIn(run)
      .flatMap((one) => [prepares(run, one), votes(run, one), decisions(run, one)])
      .filter(({ among }) => among?.length),
    ...(current ? [timeout(run)] : []),
    ...PARTICIPANTS.flatMap((id) => inquiry(run, id, taken) ?? []),
    ...run.scenario.processes.map((id) => restartAction(run, id, restartWeight(id))),
  ];
}

function begin(run: HeldRun, txn: number): ExamAction {
  const locked = PARTICIPANTS.filter((id) => run.stateOf(participant, id).prepared).length;
  return {
    id: 'begin',
    title: `The coordinator begins transaction ${txn}`,
    by: COORDINATOR,
    among: PARTICIPANTS,
    counts: [2, 3],
    weight: [20, 20, 2][locked] ?? 0,
    play(to) {
      run.ask({ client: `C${txn}`, op: 'write', key: 'x', value: String(txn) });
      run.deliver({ type: 'Request' });
      run.deliverAll({ ...about('Prepare', txn), to });
      return `The coordinator T1 begins transaction ${txn}. Prepare ${txn} reaches ${listOf(to) || 'nobody'}.`;
    },
  };
}

function prepares(run: HeldRun, txn: number): ExamAction {
  return {
    id: `Prepare ${txn}`,
    title: `Prepare ${txn} arrives`,
    by: COORDINATOR,
    among: PARTICIPANTS.filter((to) => run.waiting({ ...about('Prepare', txn), to }).length > 0),
    weight: 3,
    play(to) {
      run.deliverAll({ ...about('Prepare', txn), to });
      return `Prepare ${txn} reaches ${listOf(to) || 'nobody'}.`;
    },
  };
}

function votes(run: HeldRun, txn: number): ExamAction {
  const among = PARTICIPANTS.filter((from) => run.waiting({ ...about('Vote', txn), from }).length > 0);
  return {
    id: `votes ${txn}`,
    title: `The coordinator gets votes on transaction ${txn}`,
    by: COORDINATOR,
    among,
    counts: [2, 3, 3],
    weight: run.stateOf(coordinator, COORDINATOR).current?.txn === txn ? 1 + among.length : 1,
    play(from) {
      run.deliverAll({ ...about('Vote', txn), from });
      return `The coordinator T1 gets the ${from.length > 1 ? 'votes' : 'vote'} of ${listOf(from) || 'nobody'} on transaction ${txn}.`;
    },
  };
}

function decisions(run: HeldRun, txn: number): ExamAction {
  const among = PARTICIPANTS.filter((to) => run.waiting({ ...about('Decision', txn), to }).length > 0);
  const isKnown = PARTICIPANTS.some((id) => ['committed', 'aborted'].includes(statusOf(run, id, txn)));
  return {
    id: `decision ${txn}`,
    title: `The decision on transaction ${txn} arrives`,
    by: COORDINATOR,
    among,
    counts: [1, 1, 2],
    weight: isKnown ? 0.4 : 5,
    play(to) {
      run.deliverAll({ ...about('Decision', txn), to });
      run.deliverAll({ type: 'Ack' });
      return `The coordinator’s decision on transaction ${txn} reaches ${listOf(to) || 'nobody'}.`;
    },
  };
}

function timeout(run: HeldRun): ExamAction {
  return {
    id: 'timeout',
    title: 'The coordinator times out',
    by: COORDINATOR,
    weight: 0.4,
    play() {
      run.trigger(COORDINATOR, 'voteTimeout');
      return 'The coordinator T1 times out.';
    },
  };
}

function inquiry(run: HeldRun, id: ProcessId, taken: readonly TakenStep[]): ExamAction | undefined {
  const { prepared } = run.stateOf(participant, id);
  if (prepared === null) return undefined;
  return {
    id: `ask ${id}`,
    title: `${id} asks for the decision`,
    by: id,
    among: run.scenario.processes.filter((other) => other !== id),
    counts: [1],
    weight: Number(taken.at(-1)?.action !== `ask ${id}` && taken.filter(isInquiry).length < MAX_INQUIRIES),
    play(asked) {
      const earlier = run.waiting({ type: 'Decision' }).map(({ message }) => message);
      run.trigger(id, 'inquiry');
      run.deliverAll({ type: 'AskOutcome', to: asked });
      run.loseAll({ type: 'AskOutcome' });
      run.deliverAll({ type: ['Decision', 'Ack'], where: (_, { message }) => !earlier.includes(message) });
      return `${id} asks ${listOf(asked) || 'nobody'} for the decision that it waits for.`;
    },
  };
}

function about(type: string, txn: number): Waiting {
  return { type, where: (payload: { readonly txn: number }) => payload.txn === txn };
}
