/** Who got into the critical section, and how many messages that took. */

import { say } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import type { FocusSpec, OutcomeTelling, ProcessId, Risk, RunSoFar, Trace, World } from '../../toolkit.ts';
import { count, findMessages, hasArrived, listOf } from '../../toolkit.ts';
import { messages, stepsIn } from '../algorithm/messages.ts';

const LOSSY: Risk = {
  text: 'This network loses messages, and the algorithm sends none again, so one loss can block a node forever.',
  damage: 'message-lost',
};

export function outcome(world: World, { trace, scenario: { network } }: RunSoFar): OutcomeTelling {
  const [clash] = clashesIn(trace);
  if (clash !== undefined) {
    return {
      result: 'allowed',
      text: say`${listOf(clash)} were in the critical section <fault>at the same time</fault>.`,
    };
  }
  const entries = stepsIn('enter', trace).length;
  const isKey =
    comingMessages(world).length === 0 &&
    world.processes.some(({ status, snapshot }) => status === 'up' && snapshot.value === 'waiting');
  const focus = unanswered(world, trace);
  if (entries === 0) {
    const text = 'Nobody has entered the critical section.';
    return { result: 'open', text, safe: text, isKey, focus };
  }
  const isWaiting = world.processes.some(
    ({ status, snapshot }) => status !== 'crashed' && snapshot.value === 'waiting',
  );
  const sent = world.links.reduce((sum, link) => sum + link.sent, 0);
  const settled = say`Only one node was inside at a time`;
  return {
    result: 'fine',
    safe: say`${settled}.`,
    isKey,
    focus,
    risk: network.loss > 0 && network.transport === 'datagram' ? LOSSY : undefined,
    text: say`<settled>${settled}</settled>${isWaiting ? '' : say`, and nobody is left waiting`}. The nodes sent ${count(sent, 'message')} for ${count(entries, 'turn')}.`,
  };
}

/** The last messages that never arrived, while somebody waits. */
function unanswered(world: World, trace: Trace): FocusSpec | undefined {
  const { processes } = world;
  if (comingMessages(world).length > 0 || !processes.some(({ snapshot }) => snapshot.value === 'waiting'))
    return undefined;
  const sends = Object.keys(messages).flatMap((type) => findMessages(trace, { type }));
  const lost = sends.filter((send) => !hasArrived(trace, send));
  return { missing: { type: lost.map((send) => trace.word(send)), to: trace.lanes } };
}

/** Also where the claim promises nothing, as with a duplicated token. */
export function clashesIn(trace: Trace): readonly (readonly ProcessId[])[] {
  const inside = new Set<ProcessId>();
  const clashes: ProcessId[][] = [];
  for (let id = 0; id < trace.length; id += 1) {
    const name = trace.kind(id) === 'step' ? trace.word(id) : trace.kind(id);
    const process = trace.lanes[trace.lane(id)] ?? '';
    if (name === 'exit' || name === 'crash') inside.delete(process);
    if (name === 'enter' && inside.add(process).size > 1) clashes.push([...inside]);
  }
  return clashes;
}
