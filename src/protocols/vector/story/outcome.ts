/** What the vectors at the end of a run say about their events. */

import { say, type Words } from '#say';
import { lastStampOf, leadsTo, messageTo, recentStamps, stampAt, stampOfSend } from '../../common/stamped-events.ts';
import { clockIn, wrongOrder } from '../../common/stamped-story.ts';
import { forgottenClock } from '../../common/stamped-tolerance.ts';
import type { EndedRun, OutcomeTelling, Trace, World } from '../../toolkit.ts';
import { clockText, eventsOfKind, joined } from '../../toolkit.ts';
import { sentStamp } from '../algorithm/clock.ts';
import { tellPairs } from './pairs.ts';
import { areConcurrent, type Stamp } from './tell.ts';

/** The player has room for this many characters. */
const LONGEST_TEXT = 160;

/** A broken claim overrules this. */
export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const told = wrongOrder(run) ?? ofMissedNews(world, run.trace) ?? ofOrder(run);
  return told?.result === 'fine' ? { ...told, risk: forgottenClock(run, tellLostDisk) } : told;
}

function tellLostDisk(process: string): Words {
  return say`${process} has lost its vector with its disk, so a new event can look older than an earlier one.`;
}

/** With faults, the point of a run is what they do. Without, it ends with an example. */
function ofOrder(run: EndedRun): OutcomeTelling | undefined {
  const pairs = tellPairs(run.trace);
  if (pairs === undefined) return undefined;
  const isPlain = run.scenario.faults.every(({ kind }) => kind === 'trigger');
  const examples = isPlain ? [ofComparison(run, true), ofComparison(run, false)] : [];
  const example = examples.find((one) => one && String(joined([pairs, one.text])).length <= LONGEST_TEXT);
  return { result: 'fine', title: 'Before or concurrent', ...example, text: joined([pairs, example?.text]) };
}

/** The last message that is lost or waits at a paused process, if its news has not come by another path. */
function ofMissedNews(world: World, trace: Trace): OutcomeTelling | undefined {
  const unread = world.processes.flatMap(({ inbox }) => inbox.map(({ send }) => send));
  const lost = trace.streams ? [] : eventsOfKind(trace, 'lost').map((id) => trace.cause(id));
  const lasts = trace.lanes.map((_, lane) => lastStampOf<readonly number[]>(trace, lane));
  const send = [...lost, ...unread].findLast((id) => {
    const last = lasts[trace.to(id)];
    return last === undefined || !leadsTo(trace, stampOfSend(trace, id).event, last.event);
  });
  if (send === undefined) return undefined;
  const sent: Stamp = stampOfSend(trace, send);
  const last = lasts[trace.to(send)];
  const fault = clockText(sent.value);
  const now = clockText(clockIn(world, trace.to(send)));
  const fate = unread.includes(send) ? say`is unread: ${sent.to} is paused` : say`to ${sent.to} was lost`;
  const isApart = last !== undefined && clockText(last.value) === now && areConcurrent(trace, last, sent);
  const isAlone =
    isApart &&
    trace
      .steps('stamp')
      .every((id) => trace.lane(id) === trace.to(send) || areConcurrent(trace, last, stampAt(trace, id)));
  const relation = isApart
    ? say`, concurrent with ${isAlone ? say`every event of another process` : 'that send'}`
    : say` and has not heard of that send`;
  return {
    result: 'fine',
    title: 'The news did not arrive',
    assumes: [sentStamp],
    text: say`The message <fault>${fault}</fault> ${fate}. ${sent.to} ends at <now>${now}</now>${relation}.`,
    focus: {
      sends: [send],
      notes: isApart ? [{ event: last.event, words: `concurrent with ${fault}`, tone: 'now' }] : [],
    },
  };
}

/** One counter in which each of two concurrent vectors is ahead. */
function differences({ value: a }: Stamp, { value: b }: Stamp): Words {
  const ahead = a.findIndex((count, index) => count > (b[index] ?? 0));
  const behind = a.findIndex((count, index) => count < (b[index] ?? 0));
  return say`${a[ahead]} > ${b[ahead]}, but ${a[behind]} < ${b[behind]}`;
}

/** Compares the last receive event with one of its causes, and with a concurrent event. */
function ofComparison({ trace }: EndedRun, showsBoth: boolean): OutcomeTelling | undefined {
  const stamps = recentStamps<readonly number[]>(trace);
  const last = stamps.find(({ of }) => of === 'receive') ?? stamps[0];
  if (last === undefined) return undefined;
  const other = stamps.find((one) => areConcurrent(trace, one, last));
  const relayed = stamps.find(
    ({ of, process, event }) => of === 'receive' && process === last.from && leadsTo(trace, event, last.event),
  );
  const path = [relayed ?? [], last.of === 'receive' ? last : []].flat();
  const cause =
    other && !showsBoth
      ? undefined
      : stamps.find(({ process, value }) => process === path[0]?.from && String(value) === String(path[0].received));
  const compared = clockText(last.value);
  const sentences = [
    cause &&
      say`<settled>${clockText(cause.value)} happened before</settled> <now>${compared}</now>: no counter is larger.`,
    other &&
      say`<fault>${clockText(other.value)} is concurrent</fault> with ${cause ? 'it' : say`<now>${compared}</now>`}: ${differences(other, last)}.`,
  ];
  if (!cause && !other) return undefined;
  return {
    result: 'fine',
    text: joined(sentences),
    isKey: true,
    focus: {
      also: cause && path.map(messageTo),
      notes: [
        { event: last.event, words: '', tone: 'now' },
        ...(cause ? [{ event: cause.event, words: `before ${compared}`, tone: 'settled' as const }] : []),
        ...(other ? [{ event: other.event, words: `concurrent with ${compared}`, tone: 'fault' as const }] : []),
      ],
    },
  };
}
