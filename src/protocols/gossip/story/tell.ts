/** A run told round by round: who learns the rumor, and how many messages are wasted. */

import { present } from '../../../core/base/assert.ts';
import { count, listOf } from '../../../core/base/words.ts';
import {
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  statesIn,
  type Telling,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import type { FocusSpec } from '../../../core/sim/protocol/telling.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import { knows, node } from '../algorithm/node.ts';
import { roundAt, startOfRound } from '../algorithm/options.ts';
import { hasDiedOut } from '../figures/scene.ts';

const TYPES = ['Push', 'Pull', 'Answer'];
const NO_ARROWS: FocusSpec = { chain: 0, effects: false };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const round = roundAt(scenario, event.at);
  const since = startOfRound(scenario, round);
  const all = scenario.processes.length;
  const informed = () => statesIn(node, world()).filter(knows).length;
  if (event.kind === 'send' && event.at === since) return ofStart(round, informed(), scenario);
  const isLearning = event.kind === 'step' && event.name === 'learn';
  if (!(isLearning || event.kind === 'receive' || (event.kind === 'lost' && event.reason !== 'dropped')))
    return undefined;
  const left = all - informed();
  const unaware = left + past.steps('learn', past.countAt(since - 1)).length;
  if (unaware === 0) return undefined;
  const counts = countsSince(past, since);
  const isRelearned = past.steps('learn', past.countAt(since - 1)).some((id) => hasLearnedBefore(id, past));
  const isRegular = counts.isClosed && !isRelearned && isInStep(world(), scenario, startOfRound(scenario, round + 1));
  const unread = world().processes.flatMap(({ inbox }) => inbox.filter(({ sentAt }) => sentAt >= since));
  // A learning step follows its arrival, so the round is over only after the last such step.
  const isOver = counts.underWay === unread.length && world().flights.length + world().undelivered.length === 0;
  if (isRegular && isOver && (event.kind !== 'receive' || !isFollowed(event.id, world(), past)))
    return ofRound(round, counts, unaware, scenario, past);
  if (!isLearning) return undefined;
  return {
    text: `${event.process} hears the rumor ${hasLearnedBefore(event.id, past) ? 'again, ' : ''}from ${event.detail.from}.${isRegular ? '' : ` Now ${all - left} of ${all} nodes know it.`}`,
    title: `${event.process} learns`,
    weight: isRegular ? 'detail' : 'turn',
  };
}

function hasLearnedBefore(step: number, trace: Trace): boolean {
  return trace.steps('learn', 0, step).some((id) => trace.lane(id) === trace.lane(step));
}

/** Whether the event's process does more in the same instant. */
function isFollowed(event: number, { processes }: World, past: Trace): boolean {
  const lane = past.lane(event);
  return (processes[lane]?.vector[lane] ?? 0) > past.vector(event, lane);
}

/** Whether no node can still act before the round's `end`, as one does after a restart or with a drifting clock. */
function isInStep({ at, processes }: World, { faults }: Scenario, end: number): boolean {
  const isAhead = (time = end) => time > at && time < end;
  return (
    !processes.some(({ timers }) => timers.some(({ dueAt, ofTransport }) => !ofTransport && isAhead(dueAt))) &&
    !faults.some(
      (fault) =>
        'process' in fault &&
        (isAhead(endOf(fault)) || (['restart', 'trigger', 'drift', 'wipe'].includes(fault.kind) && isAhead(fault.at))),
    )
  );
}

function ofStart(round: number, knew: number, { processes, options }: Scenario): Telling {
  const partners = Number(options.fanout ?? 1) === 1 ? 'one random node' : `${options.fanout} random nodes`;
  const rule =
    options.mode === 'pull'
      ? `each node without it asks ${partners}`
      : options.mode === 'push-pull'
        ? `each node tells or asks ${partners}`
        : `each node that knows it tells ${partners}`;
  if (round === 1 && knew === 1)
    return {
      text: `Only ${processes[0]} knows the rumor. In every round, ${rule}.`,
      title: 'One knows',
      phrases: { settled: `${processes[0]} knows the rumor` },
      focus: NO_ARROWS,
    };
  const text =
    knew === processes.length
      ? `All ${knew} nodes know the rumor. None can see that, so the pushes go on.`
      : `Round ${round} begins. The rumor is at ${knew} of ${processes.length} nodes.`;
  return { text, title: `Round ${round}`, weight: 'detail', focus: NO_ARROWS };
}

interface Counts {
  /** Pushes and answers that have arrived. */
  readonly rumors: number;
  readonly questions: number;
  readonly lost: number;
  readonly underWay: number;
  readonly sent: number;
  /** No message of an earlier round, and no second copy, has ended in this one. */
  readonly isClosed: boolean;
}

function countsSince(past: Trace, since: number): Counts {
  const counts = { rumors: 0, questions: 0, lost: 0, sent: 0, isClosed: true };
  for (let id = past.countAt(since - 1); id < past.length; id += 1) {
    const kind = past.kind(id);
    if (kind === 'send') counts.sent += 1;
    if (kind !== 'lost' && kind !== 'receive') continue;
    counts[kind === 'lost' ? kind : past.word(id) === 'Pull' ? 'questions' : 'rumors'] += 1;
    counts.isClosed &&= past.copy(id) <= 1 && past.at(past.cause(id)) >= since;
  }
  return { ...counts, underWay: counts.sent - counts.rumors - counts.questions - counts.lost };
}

/** `unaware`: how many did not know the rumor when the round began. */
function ofRound(
  round: number,
  { rumors, lost, sent, underWay }: Counts,
  unaware: number,
  scenario: Scenario,
  past: Trace,
): Telling {
  const since = startOfRound(scenario, round);
  const arrivals = past.steps('learn', past.countAt(since - 1)).map((id) => past.cause(id));
  const taught = (type: string, from: ProcessId, to: ProcessId) =>
    arrivals.some(
      (id) => past.word(id) === type && past.lanes[past.from(id)] === from && past.lanes[past.to(id)] === to,
    );
  const learners = arrivals.map((id) => present(past.lanes[past.lane(id)], 'process of the lane'));
  const left = unaware - learners.length;
  const wasted = rumors - learners.length;
  const now =
    learners.length > 1
      ? `${left === 0 ? `the last ${learners.length}` : `${learners.length} more`} nodes learn it`
      : `${learners[0] ?? 'nobody new'} ${left === 0 ? 'is the last to learn' : 'learns'} it`;
  const calls =
    (scenario.options.mode ?? 'push') === 'push'
      ? `the rumor is sent ${sent === 1 ? 'once' : `${sent} times`}`
      : scenario.options.mode === 'pull'
        ? 'nodes ask at random for the rumor'
        : 'nodes push and pull the rumor';
  const rest =
    lost > 0
      ? ` ${lost === 1 ? 'One message does' : `${lost} messages do`} not arrive${learners.length > 0 ? ', but the rumor spreads anyway' : ''}.`
      : underWay > 0
        ? ` A pause leaves ${count(underWay, 'message')} unread.`
        : wasted > 0
          ? ` ${learners.length > 0 ? 'The other' : 'The'} ${wasted === 1 ? 'copy brings' : `${wasted} copies bring`} nothing new.`
          : '';
  const informed = scenario.processes.length - left;
  const isEasyPull = scenario.options.mode === 'pull' && left === 0 && 2 * unaware < informed;
  const waited = round - roundAt(scenario, past.at(past.steps('learn').at(-2) ?? 0));
  const isStraggler = unaware === 1 && left === 0 && waited > 2 && wasted > 1 && rumors === sent;
  return {
    text: isStraggler
      ? `${now}, ${waited} rounds after all the others. Partners are picked at random, so ${wasted} of this round’s ${sent} messages are wasted.`
      : `In round ${round}, ${calls} and ${now}.${rest || (isEasyPull ? ' Most nodes know it by now, so a random question is likely to succeed.' : '')}`,
    title: learners.length === 0 ? 'Nobody learns' : left === 0 ? 'All know' : `${informed} know`,
    weight: left === 0 || learners.length > 1 || (learners.length > 0 && lost > 0) ? 'key' : 'turn',
    phrases: learners.length > 0 ? { now } : {},
    focus: {
      ...NO_ARROWS,
      also: [
        { type: 'Pull', since, where: (_, from, to) => taught('Answer', to, from) },
        {
          type: ['Push', 'Answer'],
          since,
          where: (_, from, to) => taught('Push', from, to) || taught('Answer', from, to),
        },
      ],
      context: TYPES.map((type) => ({ type, since })),
    },
  };
}

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const nodes = statesIn(node, world);
  const left = nodes.filter((state) => !knows(state)).map(({ id }) => id);
  if (left.length === 0) {
    const last = trace.steps('learn').findLast((id) => !hasLearnedBefore(id, trace));
    const rounds = count(roundAt(scenario, trace.at(last ?? 0)), 'round');
    const settled = `all ${nodes.length} nodes`;
    return {
      result: 'fine',
      text: `The rumor reached ${settled} in ${rounds}, without a coordinator.`,
      phrases: { settled },
    };
  }
  const down = withStatus(world, 'crashed', left);
  if (down.length < left.length)
    return { result: 'open', text: 'Not every node knows the rumor.', safe: '', isKey: hasDiedOut(world) };
  return {
    result: 'fine',
    text: `Every surviving node knows the rumor. ${listOf(down)} ${down.length === 1 ? 'is down and does' : 'are down and do'} not know it.`,
  };
}
