/** Silence starts an election. */
import { say } from '#say';
import { own } from '../../../core/base/own.ts';
import { byRank } from '../../../core/base/rank.ts';
import { timeText } from '../../../core/base/words.ts';
import {
  type EventId,
  eventsOfKind,
  ifHarmless,
  type Tolerance,
  type Trace,
  withStatus,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { leadersAmong, runningNodes } from './work.ts';

const COPIES: Readonly<Record<string, string>> = {
  Answer: 'One OK is enough to make a node yield, so a second one changes nothing.',
  Coordinator: 'The copy names the same leader again, so it changes nothing.',
  Ping: 'A ping only asks whether the leader is alive, so a copy changes nothing.',
  Pong: 'The answer only shows that the leader is alive, so a copy changes nothing.',
};

export const tolerance: Tolerance = {
  despite: ['wait-too-short'],
  recoveries: ({ trace }) =>
    stepsIn('suspect', trace).map(({ at, process, detail: { leader } }) => ({
      at,
      process,
      without: [leader],
      text: say`${process} gets no answer from its leader ${leader}, and starts an election at ${timeText(at)}.`,
    })),
  ofFault(fault, { scenario, trace, world, hit: [send] }) {
    if (fault.kind === 'duplicate' && send !== undefined) {
      const text = own(COPIES, trace.word(send));
      return text && !movesOnBeforeCopy(trace, send) ? ifHarmless(text) : undefined;
    }
    const [leader, rival] = leadersAmong(runningNodes(world));
    if (leader === undefined || rival !== undefined) return undefined;
    const isHighest = byRank(withStatus(world, 'up', scenario.processes)).at(-1) === leader;
    if (fault.kind === 'restart')
      return isHighest && say`An election picks the highest running node, and that is ${leader}.`;
    if (fault.kind !== 'crash' || !isHighest || byRank([fault.process, leader])[0] === leader) return undefined;
    const isSkipped = stepsIn('skip', trace).some(
      ({ at, detail }) => at >= fault.at && detail.successor === fault.process,
    );
    if (isSkipped && send !== undefined)
      return say`The ring skips ${fault.process}, which does not acknowledge, and goes on with the next node.`;
    if (stepsIn('suspect', trace).some(({ at, detail }) => at >= fault.at && detail.leader === fault.process))
      return undefined;
    if (!stepsIn('follow', trace).some(({ at }) => at >= fault.at)) return undefined;
    return ifHarmless(say`These elections count no votes, so ${leader} leads without the lower node ${fault.process}.`);
  },
};

/** Between a message and its copy, the receiver handles something else, so the copy may be news to it. */
function movesOnBeforeCopy(trace: Trace, send: EventId): boolean {
  const [first = 0, copy = 0] = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
  return eventsOfKind(trace, 'step').some(
    (id) => trace.lane(id) === trace.to(send) && trace.at(id) > trace.at(first) && id < copy,
  );
}
