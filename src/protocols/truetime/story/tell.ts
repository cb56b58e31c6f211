/** Tells which timestamp a write gets, how long it waits, and whether timestamps have the order of the writes. */

import { say, type Words } from '#say';
import { tellRetry } from '../../common/retries.ts';
import { type AtStep, joined, narration, type Occasion, stateIn, type Telling } from '../../toolkit.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import { lastStep, type messages, type Stamped, type steps } from '../algorithm/messages.ts';
import { hasPassed, newTimestamp } from '../algorithm/state.ts';
import { ofStop, ofUnconfirmed } from './stops.ts';
import { latestWrites, misordered, type Write, wholeMs } from './writes.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    prepare: ofPrepare,
    stop: ofStop,
    commit: (at) => ({ ...ofCommit(at), despite: [newTimestamp, hasPassed] }),
  },
  arrivals: { ClockReply: ofUnconfirmed },
  events: { timer: ofLongerWait, crash: ofCrash, send: tellRetry, step: tellRetry },
});

function ofPrepare({ event, who, detail, decided }: AtStep<Stamped>): Telling {
  const { key, value, earliest, latest, timestamp } = detail;
  const truth = event.at < earliest || event.at > latest ? say`, but it is really ${wholeMs(event.at)} ms` : '';
  const raised = timestamp > latest ? say`, above all that it gave or promised before,` : '';
  const rest = decided(hasPassed)?.result ? '' : say`${raised} and waits`;
  const stamped = say`The clock of ${who} says ${wholeMs(earliest)} to ${wholeMs(latest)} ms${truth}. ${key}=${value} gets <now>timestamp ${wholeMs(timestamp)}</now>`;
  return {
    text: say`${stamped}${rest}.`,
    plain: say`${stamped}.`,
    title: `Timestamp ${wholeMs(timestamp)}`,
    rule: raised ? newTimestamp : undefined,
  };
}

function ofCommit({ event, who, detail: { key, value, timestamp }, past, decided }: AtStep<Stamped>): Telling {
  const writes = latestWrites(past);
  const [early, late] = misordered(writes.filter(({ known }) => known !== undefined))[0] ?? [];
  if (early && late) return { ...wrongOrder(early, late), weight: 'harm' };
  const write = `${key}=${value}`;
  if (event.at <= timestamp) {
    const text = say`${who} <fault>replies before</fault> the timestamp of ${write} has passed. A later write can get a lower one.`;
    return { text, title: 'A reply too early', weight: 'key' };
  }
  // The next write may be checked in the same step.
  const rule = decided(hasPassed)?.facts.timestamp === timestamp ? hasPassed : undefined;
  const text = say`The timestamp of ${write} is now <settled>in the past</settled>. ${who} replies.`;
  return ofThroughput(writes, event.at) ?? { text, title: `${write} commits`, rule };
}

function ofLongerWait({ who, past, decided }: Occasion): Telling | undefined {
  const check = decided(hasPassed);
  const write =
    check?.result === false ? lastStep('prepare', past, ({ process }) => process === who)?.detail : undefined;
  if (write === undefined || write.timestamp !== check?.facts.timestamp) return undefined;
  const text = say`By the clock of ${who}, the timestamp of ${write.key}=${write.value} is not surely past yet. ${who} waits on.`;
  return {
    text,
    title: 'The wait goes on',
    plain: say`${who} does not commit ${write.key}=${write.value} yet.`,
    rule: hasPassed,
  };
}

function ofCrash({ who, world }: Occasion): Telling | undefined {
  const pending = stateIn(truetimeServer, world(), who)?.pending;
  if (!pending) return undefined;
  const consequence = say`${who} forgets ${pending.key}=${pending.value}, which was still in its commit wait.`;
  return { text: say`${who} crashes. ${consequence}`, consequence, title: `${who} crashes` };
}

/** The clock error that lets `late` get the lower timestamp. */
export function tellWrongClock(early: Write, late: Write): Words | undefined {
  const off = [early.at < early.earliest && early, late.at > late.latest && late].find((write) => write !== false);
  return off && say`The clock of ${off.server} is off by more than ε, the assumed limit.`;
}

export function wrongOrder(early: Write, late: Write): Telling {
  const off = tellWrongClock(early, late);
  const cause = off ?? (early.known === early.at && say`${early.server} replied without a commit wait.`);
  const fault = say`its timestamp is ${late.timestamp < early.timestamp ? 'lower' : 'not higher'}`;
  const order = say`${late.label} was stamped after ${early.label} had committed, but <fault>${fault}</fault>: ${wholeMs(late.timestamp)} against ${wholeMs(early.timestamp)}.`;
  return {
    text: joined([cause, order]),
    assumes: off ? [newTimestamp, hasPassed] : [newTimestamp],
    plain: order,
    title: 'The wrong order',
  };
}

/** Two writes of one server that follow each other closely show what the wait costs. */
export function ofThroughput([first, second]: readonly Write[], now: number): Telling | undefined {
  if (first?.known === undefined || second?.known !== now || first.server !== second.server) return undefined;
  const wait = wholeMs(second.latest - second.earliest);
  if (wait === 0 || wholeMs(now - second.at) !== wait || wholeMs(second.at - first.known) > wait) return undefined;
  const settled = say`waits ${wait} ms`;
  return {
    title: 'The cost of waiting',
    text: say`A clock may be off by ${wait / 2} ms, so each write <settled>${settled}</settled>. ${second.server} does one write at a time, so it manages at most ${Math.ceil(1000 / wait)} per second.`,
    weight: 'key',
  };
}
