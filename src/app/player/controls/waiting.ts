/** The user's faults that wait for their target. They are read from the run, so a reload or a link has the same. */
import * as strings from '#strings/topic-controls.ts';
import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import { sendsHitBy } from '../../../core/model/trace/fault-hits.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { messagesIn } from '../../../core/sim/staging/lines.ts';
import { hitsAllOfKind, writtenOf } from '../../../core/sim/staging/written.ts';
import { NOUNS } from '../../../story/faults/awaited-event.ts';
import { originOf } from '../../../story/origin.ts';
import { counted, matchingEvents } from './matching-events.ts';

export interface Wait {
  /** The fault's index. */
  readonly fault: number;
  readonly from: TrueTime;
  readonly until: TrueTime;
  /** Such as `Waiting for a leader`. */
  readonly text: string;
}

/** Between the events that a condition skips, and the one that it waits for. */
export const THEN = ' then ';

export function waitsOf(run: Simulation): readonly Wait[] {
  return originOf(run).ownFaults.flatMap((index) => {
    const fault = run.scenario.faults[index];
    if (fault === undefined || !canWait(fault) || fault.staged?.missing !== undefined) return [];
    const { line, condition } = writtenOf(fault);
    const messages = messagesIn(line);
    const [hit] = messages === undefined ? [] : sendsHitBy(run.trace, index);
    const until = messages === undefined ? fault.staged?.met?.at : hit && run.trace.at(hit);
    const parts = condition?.split(THEN) ?? [];
    const awaited = messages === undefined ? counted(parts.at(-1) ?? '').what : `send ${counted(messages).what}`;
    const from = condition === undefined ? line.at : timeAfter(run, parts.slice(0, -1));
    return { fault: index, from, until: until ?? Number.POSITIVE_INFINITY, text: waitText(run, awaited) };
  });
}

export function isWaitingAt({ from, until }: Wait, at: TrueTime): boolean {
  return from <= at && at < until;
}

/** Whether it has a condition, or is on the next message of a kind. */
export function canWait(fault: Fault): boolean {
  const { line, condition } = writtenOf(fault);
  return condition !== undefined || (messagesIn(line) !== undefined && !hitsAllOfKind(fault));
}

/** The time of the last of the events that a condition skips. */
function timeAfter(run: Simulation, skipped: readonly string[]): TrueTime {
  const parts = skipped.map(counted);
  const what = parts[0]?.what;
  if (what === undefined || parts.some((one) => one.what !== what)) return 0;
  let left = parts.reduce((sum, { count }) => sum + count, 0);
  for (const id of matchingEvents(run, what)) if (--left === 0) return run.trace.at(id);
  return Number.POSITIVE_INFINITY;
}

function waitText({ protocol }: Simulation, event: string): string {
  const [, role] = /^step role role=(\w+)$/.exec(event) ?? [];
  const title = protocol.roles.find(({ id }) => id === role)?.title;
  if (role && title) return (NOUNS.includes(role) ? strings.waitingForA : strings.waitingForRole)(title);
  const [, kind, name] = /^(send|receive|step) (?!(?:from|to|on) )(\w+)/.exec(event) ?? [];
  if (name === undefined) return strings.waitingFor(event);
  return kind === 'step' ? strings.waitingForStep(name) : strings.waitingForMessage(name);
}
