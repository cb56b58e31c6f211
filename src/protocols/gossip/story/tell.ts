/** A run told round by round: who learns the rumor, and how many messages are wasted. */
import { say, type Words } from '#say';
import { commonValue } from '../../common/common-value.ts';
import type { AtEvent, AtStep, FocusSpec, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, narration, optionsGiven, stateIn } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { mayAnswer, node, partnerCount } from '../algorithm/node.ts';
import { roundAt, startOfRound } from '../algorithm/options.ts';
import { hasLearnedBefore, isLastOfStep, type Round, regularRound } from './round.ts';
import { informedIn } from './work.ts';

const NO_ARROWS: FocusSpec = { chain: 0, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: { learn: (at) => ofRoundEnd(at) ?? ofLearning(at) },
  events: {
    send: ofRoundStart,
    receive: (at) => (isLastOfStep(at) ? ofRoundEnd(at) : undefined),
    lost: (at) => (at.event.reason === 'dropped' ? undefined : ofRoundEnd(at)),
  },
});

function ofRoundStart({ who, event, scenario, world }: AtEvent<'send'>): Telling | undefined {
  const { processes, options } = scenario;
  const round = roundAt(scenario, event.at);
  if (event.at > startOfRound(scenario, round)) return undefined;
  const knew = informedIn(world()).length;
  if (round > 1 || knew !== 1) {
    const text =
      knew === processes.length
        ? say`All ${knew} nodes know the rumor. None can see that, so the pushes go on.`
        : say`Round ${round} begins. The rumor is at ${knew} of ${processes.length} nodes.`;
    return { text, title: `Round ${round}`, weight: 'detail', focus: NO_ARROWS };
  }
  const fanout = commonValue(processes.map((id) => optionsGiven(scenario, id).fanout ?? 1));
  if (fanout === undefined) return undefined;
  const partners = fanout === 1 ? 'one random node' : say`${fanout} random nodes`;
  const pushes = options.mode === 'push-pull' ? 'tells or asks' : say`that knows it tells`;
  const settled = say`${processes[0]} knows the rumor`;
  const state = stateIn(node, world(), who);
  const isTypical = state && partnerCount(state) === Math.min(state.options.fanout, state.peers.length);
  const text = say`Only <settled>${settled}</settled>. In ${isTypical ? 'every' : 'the first'} round, each node ${options.mode === 'pull' ? 'without it asks' : pushes} ${partners}.`;
  return { text, title: 'One knows', focus: NO_ARROWS };
}

/** A regular round is told as a whole at its end, and its single learners are details. */
function ofLearning(at: AtStep<{ readonly from: ProcessId }>): Telling {
  const { who, event, detail, scenario, past, world } = at;
  const text = say`${who} hears the rumor ${hasLearnedBefore(event.id, past) ? 'again, ' : ''}from ${detail.from}.`;
  const title = `${who} learns`;
  if (regularRound(at)) return { text, title, weight: 'detail' };
  return { text: say`${text} Now ${informedIn(world()).length} of ${scenario.processes.length} nodes know it.`, title };
}

function ofRoundEnd(at: Occasion): Telling | undefined {
  const round = regularRound(at);
  if (!round?.isOver) return undefined;
  const { scenario, past, world } = at;
  const { number, learners, rumors, sent, lost } = round;
  const informed = informedIn(world()).length;
  const isLast = informed === scenario.processes.length;
  if (isLast && learners.length === 0) return undefined;
  const now =
    learners.length > 1
      ? say`${isLast ? say`the last ${learners.length}` : say`${learners.length} more`} nodes learn it`
      : say`${learners[0]?.process ?? 'nobody new'} ${isLast ? say`is the last to learn` : 'learns'} it`;
  const news = learners.length > 0 ? say`<now>${now}</now>` : now;
  const { mode = 'push' } = scenario.options;
  const asks = mode === 'pull' ? say`nodes ask at random for the rumor` : say`nodes push and pull the rumor`;
  const calls = mode === 'push' ? say`the rumor is sent ${sent === 1 ? 'once' : say`${sent} times`}` : asks;
  const isEasyPull = mode === 'pull' && isLast && 2 * learners.length < informed;
  const luck = isEasyPull ? say` Most nodes know it by now, so a random question is likely to succeed.` : '';
  const waited = number - roundAt(scenario, stepsIn('learn', past, { latest: 2 }).at(-2)?.at ?? 0);
  const isStraggler = isLast && learners.length === 1 && waited > 2 && rumors > 2 && rumors === sent;
  return {
    text: isStraggler
      ? say`${news}, ${waited} rounds after all the others. Partners are picked at random, so ${rumors - 1} of this round’s ${sent} messages are wasted.`
      : say`In round ${number}, ${calls} and ${news}.${tellWaste(round) || luck}`,
    title: learners.length === 0 ? 'Nobody learns' : isLast ? 'All know' : `${informed} know`,
    weight: isLast || learners.length > 1 || (learners.length > 0 && lost > 0) ? 'key' : 'turn',
    focus: focusOn(round),
    despite: [mayAnswer],
  };
}

function tellWaste({ learners, rumors, lost, unread }: Round): Words {
  const wasted = rumors - learners.length;
  if (lost > 0)
    return say` ${lost === 1 ? 'One message does' : say`${lost} messages do`} not arrive${learners.length > 0 ? say`, but the rumor spreads anyway` : ''}.`;
  if (unread > 0) return say` A pause leaves ${count(unread, 'message')} unread.`;
  if (wasted === 0) return '';
  return say` ${learners.length > 0 ? 'The other' : 'The'} ${wasted === 1 ? 'copy brings' : say`${wasted} copies bring`} nothing new.`;
}

/** The messages that brought news are in front, and the round's others behind them. */
function focusOn({ learners, since }: Round): FocusSpec {
  const taught = (from: ProcessId, to: ProcessId) =>
    learners.find(({ process, detail }) => process === to && detail.from === from)?.detail.by;
  return {
    ...NO_ARROWS,
    also: [
      { type: 'Pull', since, where: (_, from, to) => taught(to, from) === 'pull' },
      { type: ['Push', 'Answer'], since, where: (_, from, to) => taught(from, to) !== undefined },
    ],
    context: ['Push', 'Pull', 'Answer'].map((type) => ({ type, since })),
  };
}
