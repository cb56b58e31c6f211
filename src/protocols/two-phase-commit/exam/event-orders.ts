/** Can these events occur in this order? A no needs an inference about events that are not shown. */

import type { ExamAction, HeldRun, ProcessId, RandomSource, TakenStep, ViolatedClaim } from '../../toolkit.ts';
import { exam, listOf } from '../../toolkit.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { model, PEER_RULES } from './model.ts';
import { type Observation, observationsIn, observationText } from './observations.ts';
import { COORDINATOR, PARTICIPANTS, statusOf } from './state.ts';

type Events = readonly Observation[];

export const eventOrders = exam<Events>({
  form: 'occur',
  id: 'occur-events',
  title: 'Can these events occur?',
  asks: 'Can the events of each list occur in this order?',
  model: {
    ...model,
    start: () => 'two-phase-commit clients=1',
    note: `Each list shows some events of one transaction, after Prepare was sent once. Only a participant in doubt asks, and the answer after the colon comes at once. ${PEER_RULES} Other messages may be late or lost.`,
    actions: actionsWithLongVote,
    read: observationsIn,
    show: (events) => [
      {
        columns: [{ title: '' }],
        rows: events.map((one, place) => ({ name: String(place + 1), cells: [observationText(one)] })),
      },
    ],
  },
  steps: [6, 8],
  interest(events) {
    const isVaried = new Set(events.map(observationText)).size === events.length;
    if (events.length < 4 || events.length > 6 || !isVaried || !events.some(isDecision)) return 0;
    if (!PARTICIPANTS.every((id) => isInOwnOrder(events, id)) || isBlatant(events)) return 0;
    const afterDecision = events.slice(events.findIndex(isDecision));
    const afterRestart = events.filter((_, place) => events.slice(0, place).some(isCoordinatorRestart));
    return (
      Number(afterDecision.some(({ kind }) => kind === 'doubt')) +
      Number(afterRestart.some(({ kind }) => kind === 'commit' || kind === 'yes')) +
      Number(afterDecision.some(showsOpenVote)) +
      3 * Number(afterDecision.some(showsCollecting)) +
      Number(afterRestart.some(({ kind }) => kind === 'commit') && events.some(showsOpenVote)) +
      Number(events.some(showsOpenVote)) / 2
    );
  },
  alter,
  violated: (events) => earlyCommit(events) ?? commitAfterRestart(events) ?? abortWithoutCause(events),
  explain,
});

/** Moves an event, or lets the coordinator collect votes instead of crashing. The outcome is drawn anew. */
function alter(events: Events, random: RandomSource): Events {
  const collects = random.chance(0.8);
  const moved: Observation = collects
    ? { kind: 'doubt', by: random.oneOf(PARTICIPANTS), asked: COORDINATOR }
    : random.oneOf(events);
  const rest = events.filter((one) => (collects ? !isCoordinatorRestart(one) && !showsCollecting(one) : one !== moved));
  const kind = random.chance(collects ? 0.3 : 0.9) ? 'commit' : 'abort';
  return rest
    .toSpliced(random.within(collects ? rest.findIndex(isDecision) + 1 : 0, rest.length), 0, moved)
    .map((one) => (isDecision(one) ? { ...one, kind } : one));
}

/** Inquiries during the vote are more likely, above all to the coordinator after a participant has aborted. */
function actionsWithLongVote(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  const all = model.actions(run, taken);
  if (run.stateOf(coordinator, COORDINATOR).current === null) return all;
  const hasAbort = PARTICIPANTS.some((id) => statusOf(run, id, 1) === 'aborted');
  const isShown = taken.some(({ to }) => to.includes(COORDINATOR));
  return all.map((one) => {
    if (one.id === 'Prepare 1') return { ...one, weight: 1.5 };
    if (!one.among?.includes(COORDINATOR) || isShown) return one;
    return hasAbort ? { ...one, among: [COORDINATOR], weight: 8 } : { ...one, weight: 2 * (one.weight ?? 1) };
  });
}

/** The coordinator contradicts itself, or a commit stands right before a vote. */
function isBlatant(events: Events): boolean {
  return events.some((one, place) => {
    const later = events.slice(place + 1);
    const endsVote = isCoordinatorRestart(one) || (isDecision(one) && one.asked === COORDINATOR);
    return (
      (endsVote && later.some(showsCollecting)) || (one.kind === 'commit' && later.slice(0, 2).some(showsOpenVote))
    );
  });
}

function isDecision({ kind }: Observation): boolean {
  return kind === 'commit' || kind === 'abort';
}

function isCoordinatorRestart({ kind, by }: Observation): boolean {
  return kind === 'restart' && by === COORDINATOR;
}

function showsCollecting({ kind, asked }: Observation): boolean {
  return kind === 'doubt' && asked === COORDINATOR;
}

function showsOpenVote(event: Observation): boolean {
  return event.kind === 'yes' || showsCollecting(event);
}

function showsYes({ kind, by, asked }: Observation, id: ProcessId): boolean {
  return by === id ? kind === 'yes' || asked !== undefined : kind === 'doubt' && asked === id;
}

/** A participant votes, doubts, decides, and then tells others. Any other order is too easy to reject. */
function isInOwnOrder(events: Events, id: ProcessId): boolean {
  const stages = events
    .filter(({ kind, by, asked }) => kind !== 'restart' && (by === id || asked === id))
    .map((one) => (isDecision(one) ? 2 + Number(one.asked === id) : Number(one.kind === 'doubt')));
  const restart = events.findIndex(({ kind, by }) => kind === 'restart' && by === id);
  // Textbooks differ on whether a participant may vote yes after a crash.
  const votesAfterRestart = restart >= 0 && events.slice(restart).some(({ kind, by }) => kind === 'yes' && by === id);
  return !votesAfterRestart && stages.every((stage, place) => stage >= (stages[place - 1] ?? 0));
}

function earlyCommit(events: Events): ViolatedClaim | undefined {
  const commit = events.findIndex(({ kind }) => kind === 'commit');
  const open = events.findLastIndex(showsOpenVote);
  if (commit < 0 || open < commit) return undefined;
  return {
    claim: 'Commit needs all votes',
    because: `The commit in event ${commit + 1} needs T1 to have all three yes votes. But T1 still lacks a vote at event ${open + 1}.`,
  };
}

function commitAfterRestart(events: Events): ViolatedClaim | undefined {
  const restart = events.findIndex(isCoordinatorRestart);
  const open = events.findLastIndex(showsOpenVote);
  const commit = events.findIndex(({ kind }) => kind === 'commit');
  if (restart < 0 || commit < 0 || open < restart) return undefined;
  return {
    claim: 'Presumed abort',
    because: `T1 still lacks a vote at event ${open + 1}, so it had logged no commit when it crashed in event ${restart + 1}. That aborts the transaction, but event ${commit + 1} is a commit.`,
  };
}

function abortWithoutCause(events: Events): ViolatedClaim | undefined {
  const abort = events.findIndex(({ kind }) => kind === 'abort');
  const collecting = events.findLastIndex(showsCollecting);
  const proofs = PARTICIPANTS.map((id) => ({ id, place: events.findIndex((one) => showsYes(one, id)) }));
  if (abort < 0 || collecting < abort || proofs.some(({ place }) => place < 0)) return undefined;
  const voters = listOf(proofs.map(({ id, place }) => `${id} (event ${place + 1})`));
  return {
    claim: 'A yes vote is binding',
    because: `The list implies a yes from ${voters}. So only T1 can be the first to abort. But T1 is still undecided in event ${collecting + 1}, after the abort in event ${abort + 1}.`,
  };
}

/** The first two events that look wrong, or else how the decision comes about. */
function explain(events: Events): string {
  const excuses = events.flatMap((one, place) => excuseFor(one, place, events) ?? []);
  if (excuses.length > 0) return excuses.slice(0, 2).join(' ');
  const decision = events.findIndex(isDecision);
  return events[decision]?.kind === 'commit'
    ? `All three yes votes can reach T1 before event ${decision + 1}, also those that the list does not show.`
    : `Yes votes do not force a commit: T1 may give up on a late vote before event ${decision + 1}.`;
}

function excuseFor(event: Observation, place: number, events: Events): string | undefined {
  const { kind, by, asked } = event;
  const earlier = events.slice(0, place);
  const decision = earlier.find(isDecision);
  const when = `in event ${place + 1}`;
  if (isCoordinatorRestart(event) && events.slice(place).some((one) => one.kind === 'commit'))
    return `T1 logged the commit before its crash ${when}, so no abort is presumed.`;
  if (kind === 'yes' && (decision || earlier.some(isCoordinatorRestart)))
    return `${by} can still vote yes ${when}: its Prepare is late, and it has heard of no abort.`;
  if (kind !== 'doubt' || decision === undefined) return undefined;
  if (asked !== COORDINATOR)
    return `The ${decision.kind} has reached neither ${by} nor ${asked} ${when}, so both are blocked.`;
  const free = PARTICIPANTS.filter((id) => !events.some((one) => showsYes(one, id)));
  return `Nothing shows a yes from ${free.join(' or ')}, which may therefore abort on its own. T1 has not heard of that ${when}.`;
}
