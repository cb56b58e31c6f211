/** The sentence of the moment: who starts an election, who yields, and who wins. */

import { say } from '#say';
import type { AtArrival, AtStep, FocusSpec, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { listOf, livingStates, narration, stateIn } from '../../toolkit.ts';
import { asks, yields } from '../algorithm/bully.ts';
import type { messages, Named, steps } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { passesOn, wins } from '../algorithm/ring.ts';
import { answerWait, electionTime, higherThan, waitOf } from '../algorithm/state.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    suspect({ who, detail: { leader }, scenario }) {
      const now =
        scenario.options.algorithm === 'ring' ? say`sends its own number round the ring` : say`asks all higher nodes`;
      return {
        text: say`${who} gets <fault>no answer</fault> in time from its leader, ${leader}. It starts an election and <now>${now}</now>.`,
        plain: say`${who} gets no answer in time from its leader, ${leader}. It starts an election.`,
        despite: [answerWait],
        title: `${who} notices`,
        weight: 'key',
        focus: { also: [{ type: 'Ping', from: who, to: leader }], fault: { type: 'Ping' } },
      };
    },
    skip({ who, detail: { successor } }) {
      const unanswered = { type: ['Candidate', 'Elected'], from: who, to: successor };
      const text = say`${who} gets no acknowledgement from ${successor} in time, and skips it.`;
      return {
        text,
        title: `${successor} is skipped`,
        despite: [answerWait],
        focus: { also: [unanswered], fault: unanswered },
      };
    },
    follow: ofFollower,
  },
  roles: {
    candidate: ofCandidate,
    waiting: ofYielding,
    participant: ofParticipant,
    leader: ofLeader,
  },
  arrivals: { Candidate: ofNumber },
});

function ofCandidate({ who, event, past, world }: Occasion): Telling {
  const state = stateIn(node, world(), who);
  const isOneEnough = state && yields({ ...state, answers: higherThan(state).slice(0, 1) });
  return {
    text: say`${who} asks all higher nodes whether they are alive.${isOneEnough ? say` Any that answers OK takes the election over.` : ''}`,
    plain: say`${who} starts an election.`,
    despite: [answerWait],
    title: `${who} asks`,
    weight: past.word(event.cause ?? event.id) === 'Election' ? 'key' : 'turn',
    focus: { chain: 1, key: 'Election', context: [{ type: 'Election', since: event.at }] },
  };
}

function ofNumber({ who, payload: { id }, decided }: AtArrival<Named>): Telling | undefined {
  const isPassed = decided(passesOn)?.result;
  if (isPassed === undefined || id === who) return undefined;
  return {
    text: isPassed
      ? say`${who} has passed on the number of ${id}, which is higher than its own.`
      : say`${who} discards the lower number of ${id}.`,
    despite: [answerWait],
    title: isPassed ? `${id} goes round` : `${id} is discarded`,
    why: isPassed ? undefined : say`Its number is lower than that of ${who}.`,
    focus: { chain: 1 },
    rule: passesOn,
  };
}

/** Whether the node was a leader before this step. */
function wasLeader({ who, event, past }: Occasion): boolean {
  if (event.cause !== undefined && past.kind(event.cause) === 'restart') return false;
  const roles = past.prefix(event.cause ?? event.id).steps('role');
  const last = roles.findLast((id) => past.lanes[past.lane(id)] === who);
  const role = last === undefined ? undefined : past.seen(last);
  return role?.kind === 'step' && role.detail.role === 'leader';
}

function rivalOf({ who, world }: Pick<Occasion, 'who' | 'world'>) {
  return livingStates(node, world()).find(({ id, leader }) => id !== who && leader === id);
}

function ofParticipant(at: Occasion): Telling | undefined {
  const { who, world } = at;
  const passed = stateIn(node, world(), who)?.passed;
  if (!passed) return undefined;
  const hasLed = wasLeader(at);
  const plain = say`${who} ${hasLed ? 'steps down and ' : ''}sends ${passed === who ? 'its own number' : say`the number of ${passed}`} round the ring.`;
  const proposal = { plain, despite: [answerWait], focus: { chain: 1 }, rule: passesOn };
  if (hasLed && rivalOf(at))
    return {
      ...proposal,
      text: plain,
      title: `${who} steps down`,
      why: 'It takes part in a new election.',
      weight: 'key',
    };
  const text =
    passed === who
      ? say`${who} proposes itself: it sends its own number round the ring.`
      : say`${passed} is higher, so ${who} ${hasLed ? 'steps down and ' : ''}passes that number on.`;
  return { ...proposal, text, title: `${passed} is proposed` };
}

function ofYielding({ who, event, world }: Occasion): Telling | undefined {
  const state = stateIn(node, world(), who);
  if (!state?.answers.length) return undefined;
  return {
    text: say`${state.answers.at(-1)} is higher and <now>answers OK</now>, so ${who} yields and waits to hear who leads.`,
    plain: say`${who} has an OK from ${listOf(state.answers)}. It yields and waits to hear who leads.`,
    assumes: [asks, yields],
    despite: [answerWait],
    title: `${who} yields`,
    why: say`The higher ${state.answers.at(-1)} has answered.`,
    focus: { chain: 2, counted: { type: 'Answer', since: event.at - waitOf(state) } },
  };
}

function ofFollower(at: AtStep<{ readonly leader: ProcessId }>): Telling {
  const { who, event, world } = at;
  const { leader } = at.detail;
  const settled = say`${leader} leads`;
  const living = livingStates(node, world());
  const since = event.at - Math.max(0, ...living.map(waitOf));
  const focus = { chain: 1, effects: false, also: [{ type: 'Coordinator', from: leader, since }] };
  const news = { focus, despite: [answerWait] };
  if (living.some(({ id }) => id === leader) && living.every((state) => state.leader === leader))
    return { ...news, text: say`Every living node now knows that <settled>${settled}</settled>.`, title: 'All agree' };
  const actual = living.find(({ id }) => id === leader)?.leader;
  if (actual && actual !== leader) {
    const text = say`${who} is told that <settled>${settled}</settled>, and follows it. But <fault>${leader} itself follows ${actual}</fault>.`;
    return { ...news, text, title: 'Outdated news', weight: wasLeader(at) ? 'key' : 'turn' };
  }
  return wasLeader(at)
    ? {
        ...news,
        text: say`${who} is told that <settled>${settled}</settled>, and steps down.`,
        title: `${who} steps down`,
        why: say`It is told that ${settled}.`,
        weight: 'key',
      }
    : {
        ...news,
        text: say`${who} is told that <settled>${settled}</settled>.`,
        title: `${who} follows`,
        weight: 'detail',
      };
}

/** Whether the node has won an election before. The leader at the start needs none. */
function hasWonBefore({ who, event, past }: Occasion): boolean {
  return past.steps('role', 0, event.id).some((id) => {
    const role = past.lanes[past.lane(id)] === who && past.at(id) > 0 ? past.seen(id) : undefined;
    return role?.kind === 'step' && role.detail.role === 'leader';
  });
}

function ofLeader(at: Occasion): Telling | undefined {
  const { who, event, world, decided } = at;
  const state = stateIn(node, world(), who);
  if (state?.leader !== who) return undefined;
  const isRound = decided(wins)?.result;
  const own = { type: 'Candidate', since: event.at - electionTime(state), where: ({ id }: Named) => id === who };
  const since = event.at - waitOf(state);
  const asked = { type: 'Election', from: who, since };
  const news = { type: 'Coordinator' };
  const focus: FocusSpec = isRound
    ? { chain: 1, effects: false, also: [own] }
    : { chain: 1, also: [asked], missing: { type: 'Answer', since }, key: news.type, fault: asked, settled: news };
  const higher = higherThan(state);
  const fault = higher.length === 1 ? say`gets no OK from ${higher[0]} in time` : say`gets no OK in time`;
  const reason = isRound
    ? say`In a ring election, each node passes on only the higher number. ${who} gets its own number back`
    : higher.length === 0
      ? say`${who} has the highest number`
      : say`In a Bully election, a node yields if a higher one answers OK. ${who} <fault>${fault}</fault>`;
  const premises = { assumes: [passesOn, asks, yields], despite: [answerWait] };
  const again = hasWonBefore(at) ? ' again' : '';
  const rival = rivalOf(at);
  if (rival !== undefined) {
    const clash = say`${rival.id} still leads too`;
    return {
      text: say`${reason}. It takes over${again}, but <fault>${clash}</fault>.`,
      plain: say`${who} takes over${again}, but ${clash}.`,
      ...premises,
      title: 'Two leaders',
      weight: 'harm',
      focus: { ...focus, settled: undefined, fault: news },
      rule: isRound ? wins : answerWait,
    };
  }
  const settled = say`${who} leads`;
  return {
    text: say`${reason}. So <settled>${settled}</settled>${again}.`,
    plain: say`${who} declares itself the leader.`,
    ...premises,
    title: state.sent === 0 ? settled : `${who} wins`,
    weight: state.sent === 0 ? 'turn' : 'key',
    focus,
    rule: wins,
  };
}
