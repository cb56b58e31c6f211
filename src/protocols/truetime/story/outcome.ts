/** Whether the timestamps of the last two writes have their real order, and why. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { listOf, type OutcomeTelling, type Risk, type RunSoFar, type World } from '../../toolkit.ts';
import { hasPassed, newTimestamp } from '../algorithm/state.ts';
import { stoppedIn } from './stops.ts';
import { ofThroughput, tellWrongClock, wrongOrder } from './tell.ts';
import { committedWrites, misordered, missesTrueTime, type Write, wholeMs } from './writes.ts';

const DAMAGE = 'wrong-order';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const writes = committedWrites(run.trace);
  const [early, late] = misordered(writes)[0] ?? [];
  if (early && late) {
    const text = tellWrongClock(early, late);
    const risk = text === undefined ? undefined : { text, damage: DAMAGE };
    return { ...wrongOrder(early, late), result: 'allowed', isKey: true, risk };
  }
  const lost = lostWrite(writes, run);
  if (lost)
    return {
      result: 'allowed',
      text: say`${lost.server} lost its disk, and with it the committed write ${lost.label}.`,
    };
  return { ...withoutDamage(writes, world, run), risk: clockRisk(writes) };
}

/** One server's timestamps always rise, so the order can only go wrong between two servers. */
function clockRisk(writes: readonly Write[]): Risk | undefined {
  const off = writes.find(missesTrueTime);
  if (off === undefined || writes.every(({ server }) => server === off.server)) return undefined;
  const text = say`The clock of ${off.server} is off by more than ε, so a later write can get a lower timestamp.`;
  return { text, damage: DAMAGE };
}

function withoutDamage(writes: readonly Write[], world: World, run: RunSoFar): OutcomeTelling {
  const stopped = stoppedIn(world);
  if (stopped.length > 0) {
    const safe = say`No write has a timestamp in the wrong order.`;
    return { result: 'fine', safe, isKey: true, text: say`A clock check has stopped ${listOf(stopped)}. ${safe}` };
  }
  const [first, second] = writes.slice(-2);
  if (first === undefined || second === undefined) {
    const result = run.trace.operations.length === 0 ? 'open' : 'fine';
    return { result, text: 'Fewer than two writes are done, so there is no order to check.' };
  }
  if ((first.known ?? 0) < second.at) return rightOrder(first, second);
  const text = say`The two writes overlap: ${first.label} was not done before ${second.label} began, so either order of their timestamps is right.`;
  return { result: 'fine', title: 'Concurrent writes', text, isKey: true };
}

function rightOrder(first: Write, second: Write): OutcomeTelling {
  const shown = second.timestamp - first.timestamp < 1000 ? (micros: number) => micros / 1000 : wholeMs;
  const now = say`higher timestamp: ${shown(second.timestamp)} > ${shown(first.timestamp)}`;
  const isKey = ofThroughput([first, second], second.known ?? 0) === undefined;
  const end = { result: 'fine', title: 'The right order', isKey, safe: 'The timestamps are in order.' } as const;
  const waited = wholeMs((first.known ?? 0) - first.at);
  const plain = say`${second.label} was stamped after ${first.label} and has the <now>${now}</now>.`;
  // The wait explains the order only if it took its planned time, and both clocks kept their bound.
  if (waited === 0 || waited !== wholeMs(first.timestamp - first.earliest) || [first, second].some(missesTrueTime))
    return { ...end, text: plain };
  const settled = say`waits ${waited} ms`;
  const text = say`${first.server} <settled>${settled}</settled>, until the timestamp of ${first.label} is surely past. So the later write ${second.label} gets a <now>${now}</now>.`;
  return { ...end, text, assumes: [newTimestamp, hasPassed], plain };
}

/** The last committed write that a wipe has erased. */
export function lostWrite(writes: readonly Write[], run: RunSoFar): Write | undefined {
  return writes.findLast(({ server, known = Infinity }) => known < wipedAt(run, server));
}
