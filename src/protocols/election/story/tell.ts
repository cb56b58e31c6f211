/** The sentence of the moment: who starts an election, who yields, and who wins. */
import {
  type AtArrival,
  type AtStep,
  type FocusSpec,
  narration,
  type Occasion,
  type ProcessId,
  stateIn,
  type Telling,
} from '../../../core/sim/define.ts';
import type { messages, Named, steps } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { passesOn, wins } from '../algorithm/ring.ts';
import { answerWait, electionTime, higherThan, waitOf } from '../algorithm/state.ts';
import { livingNodes } from '../figures/scene.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    suspect({ who, detail: { leader }, scenario }) {
      const now =
        scenario.options.algorithm === 'ring' ? 'sends its own number round the ring' : 'asks all higher nodes';
      return {
        text: `${who} gets no answer in time from its leader, ${leader}. It starts an election and ${now}.`,
        title: `${who} notices`,
        weight: 'key',
        phrases: { now, fault: 'no answer' },
        focus: { also: [{ type: 'Ping', from: who, to: leader }], fault: { type: 'Ping' } },
      };
    },
    skip({ who, detail: { successor } }) {
      const unanswered = { type: ['Candidate', 'Elected'], from: who, to: successor };
      const text = `${who} gets no acknowledgement from ${successor} in time, and skips it.`;
      return { text, title: `${successor} is skipped`, focus: { also: [unanswered], fault: unanswered } };
    },
    follow: ofFollower,
  },
  roles: {
    candidate: ({ who, event, past }) => ({
      text: `${who} asks all higher nodes whether they are alive. Any that answers OK takes the election over.`,
      title: `${who} asks`,
      weight: past.word(event.cause ?? event.id) === 'Election' ? 'key' : 'turn',
      focus: { chain: 1, key: 'Election', context: [{ type: 'Election', since: event.at }] },
    }),
    waiting: ofYielding,
    participant: ofParticipant,
    leader: ofLeader,
  },
  arrivals: { Candidate: ofNumber },
});

function ofNumber({ who, payload: { id }, decided }: AtArrival<Named>): Telling | undefined {
  const isPassed = decided(passesOn)?.result;
  if (isPassed === undefined || id === who) return undefined;
  return {
    text: isPassed
      ? `${who} has passed on the number of ${id}, which is higher than its own.`
      : `${who} discards the lower number of ${id}.`,
    title: isPassed ? `${id} goes round` : `${id} is discarded`,
    focus: { chain: 1 },
    rule: passesOn,
  };
}

function ofParticipant({ who, world }: Occasion): Telling | undefined {
  const passed = stateIn(node, world(), who)?.passed;
  if (!passed) return undefined;
  const hasLed = world().processes.some(({ id, snapshotBefore }) => id === who && snapshotBefore?.value === 'leader');
  const text =
    passed === who
      ? `${who} proposes itself: it sends its own number round the ring.`
      : `${passed} is higher, so ${who} ${hasLed ? 'steps down and ' : ''}passes that number on.`;
  return { text, title: `${passed} is proposed`, focus: { chain: 1 }, rule: passesOn };
}

function ofYielding({ who, event, world }: Occasion): Telling | undefined {
  const state = stateIn(node, world(), who);
  if (!state?.answers.length) return undefined;
  return {
    text: `${state.answers.at(-1)} is higher and answers OK, so ${who} yields and waits to hear who leads.`,
    title: `${who} yields`,
    phrases: { now: 'answers OK' },
    focus: { chain: 2, counted: { type: 'Answer', since: event.at - waitOf(state) } },
  };
}

function ofFollower({ who, detail: { leader }, event, world }: AtStep<{ readonly leader: ProcessId }>): Telling {
  const settled = `${leader} leads`;
  const living = livingNodes(world());
  const since = event.at - Math.max(0, ...living.map(waitOf));
  const focus = { chain: 1, effects: false, also: [{ type: 'Coordinator', from: leader, since }] };
  const news = { phrases: { settled }, focus };
  return living.some(({ id }) => id === leader) && living.every((state) => state.leader === leader)
    ? { ...news, text: `Every living node now knows that ${settled}.`, title: 'All agree' }
    : { ...news, text: `${who} is told that ${settled}.`, title: `${who} follows`, weight: 'detail' };
}

function ofLeader({ who, event, world, decided }: Occasion): Telling | undefined {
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
  const fault = higher.length === 1 ? `gets no OK from ${higher[0]} in time` : 'gets no OK in time';
  const reason = isRound
    ? `In a ring election, each node passes on only the higher number. ${who} gets its own number back`
    : higher.length === 0
      ? `${who} has the highest number`
      : `In a Bully election, a node yields if a higher one answers OK. ${who} ${fault}`;
  const rival = livingNodes(world()).find(({ id, leader }) => id !== who && leader === id);
  if (rival !== undefined) {
    const clash = `${rival.id} still leads too`;
    return {
      text: `${reason}. It takes over, but ${clash}.`,
      title: 'Two leaders',
      weight: 'harm',
      phrases: { fault: clash },
      focus: { ...focus, settled: undefined, fault: news },
      rule: isRound ? wins : answerWait,
    };
  }
  const settled = `${who} leads`;
  return {
    text: `${reason}. So ${settled}.`,
    title: state.sent === 0 ? settled : `${who} wins`,
    weight: state.sent === 0 ? 'turn' : 'key',
    phrases: { settled, ...(reason.includes(fault) && { fault }) },
    focus,
    rule: wins,
  };
}
