/** What follows from looks at single servers, one after another, in a chain without failures. */

import type { ViolatedClaim } from '../../toolkit.ts';

export const TAIL = 4;

/** An empty Sent list shows neither `acked` nor `newest`, so no reason may use them. */
export interface Sighting {
  /** The head is 1. */
  readonly server: number;
  readonly acked: number;
  readonly newest: number;
}

type Line = Sighting & { readonly line: number };

/** Two lines that show their numbers, and an empty list between them. */
interface Pair {
  readonly early: Line;
  readonly late: Line;
  readonly empty: Line | undefined;
}

export function isEmpty({ server, acked, newest }: Sighting): boolean {
  return server !== TAIL && acked === newest;
}

export function sightingText({ server, acked, newest }: Sighting): string {
  const updates = Array.from({ length: newest }, (_, place) => place + 1);
  return server === TAIL
    ? `S${server} has x = [${updates.join(', ')}]`
    : `S${server} has Sent = [${updates.slice(acked).join(', ')}]`;
}

export function violationIn(seen: readonly Sighting[]): ViolatedClaim | undefined {
  return pairsIn(seen)
    .map((pair) => overtaken(pair) ?? ackedEarly(pair) ?? emptiedEarly(pair))
    .find(Boolean);
}

/** For lines that can occur: why those that look wrong are allowed, the subtlest first. */
export function excusesFor(seen: readonly Sighting[]): readonly string[] {
  const pairs = pairsIn(seen);
  return [notYetArrived, ackUnderWay].flatMap((excuse) => pairs.map(excuse).find(Boolean) ?? []);
}

function pairsIn(seen: readonly Sighting[]): readonly Pair[] {
  const lines = seen.map((one, place) => ({ ...one, line: place + 1 }));
  const filled = lines.filter((one) => !isEmpty(one));
  return filled.flatMap((early, place) =>
    filled.slice(place + 1).map((late) => ({ early, late, empty: lines.slice(early.line, late.line).find(isEmpty) })),
  );
}

function overtaken({ early, late }: Pair): ViolatedClaim | undefined {
  if (late.server > early.server || late.newest >= early.newest) return undefined;
  return {
    claim: 'Update Propagation Invariant',
    because: `${has(early)}, so S${late.server} has it too. Acks come in order, so S${late.server} cannot drop ${early.newest} and keep ${late.newest}, as in line ${late.line}.`,
  };
}

function ackedEarly({ early, late }: Pair): ViolatedClaim | undefined {
  if (late.server < early.server || late.acked >= early.acked) return undefined;
  return {
    claim: 'Acks travel from tail to head',
    because: `In line ${early.line}, S${early.server} has dropped update ${early.acked}, so all servers after it have acknowledged it. But ${lags(late)}.`,
  };
}

function emptiedEarly({ early, late, empty }: Pair): ViolatedClaim | undefined {
  if (!empty || empty.server > Math.min(early.server, late.server) || late.acked >= early.newest) return undefined;
  return {
    claim: 'Inprocess Requests Invariant',
    because: `${has(early)}. So S${empty.server}’s empty Sent in line ${empty.line} means that all updates up to ${early.newest} are acknowledged, from the tail to S${empty.server}. But ${lags(late)}.`,
  };
}

function notYetArrived({ early, late, empty }: Pair): string | undefined {
  if (!empty || empty.server <= early.server || late.server < empty.server || late.acked >= early.newest)
    return undefined;
  return `The empty Sent in line ${empty.line} does not mean that update ${early.newest} is committed: it has not reached S${empty.server} yet.`;
}

function ackUnderWay({ early, late }: Pair): string | undefined {
  if (late.server >= early.server || late.acked >= early.acked) return undefined;
  return `Update ${early.acked} is committed by line ${early.line}, but its ack is still on the way to S${late.server} in line ${late.line}.`;
}

function has({ server, newest, line }: Line): string {
  return `S${server} has update ${newest} in line ${line}`;
}

function lags({ server, acked, line }: Line): string {
  return `in line ${line}, S${server} still ${server === TAIL ? 'lacks' : 'waits for the ack of'} update ${acked + 1}`;
}
