/** How old the picture on a screen is, from moment to moment: read from the trace. */

import type { EventId, ProcessId, Scan, Trace, TrueTime } from '../../../core/sim/define.ts';
import { messageAt, stepAt } from '../algorithm/messages.ts';

export interface Screen {
  readonly player: ProcessId;
  /** In order: when a snapshot came on the screen, and when the server had taken it. */
  readonly shown: readonly { readonly at: TrueTime; readonly number: number; readonly taken: TrueTime }[];
  /** The highest age that a picture had when the next one came, µs. */
  readonly oldest: number;
  readonly late: number;
  /** When a snapshot for this player was lost. */
  readonly lost: readonly TrueTime[];
}

/** Players by name. */
export function scanScreens(): Scan<readonly Screen[]> {
  const taken = new Map<number, TrueTime>();
  const all = new Map<ProcessId, Draft>();
  const read = (trace: Trace, id: EventId) => {
    const loser = loserOf(trace, id);
    if (loser !== undefined) all.get(loser)?.lost.push(trace.at(id));
    const step = stepAt(trace, id);
    if (step === undefined) return;
    const { at, process, detail } = step;
    if (step.name === 'tick') {
      taken.set(detail.number, at);
      return;
    }
    const screen = all.get(process) ?? { shown: [], oldest: 0, late: 0, lost: [] };
    all.set(process, screen);
    if (step.name === 'late') {
      screen.late += 1;
      return;
    }
    screen.oldest = oldestAge(screen, at);
    screen.shown.push({ at, number: detail.number, taken: taken.get(detail.number) ?? at });
  };
  const result = () => {
    const named = [...all].map(([player, screen]) => ({ player, ...screen }));
    return named.sort((a, b) => (a.player < b.player ? -1 : 1));
  };
  return { read, result };
}

interface Draft extends Omit<Screen, 'player'> {
  readonly shown: { at: TrueTime; number: number; taken: TrueTime }[];
  readonly lost: TrueTime[];
  oldest: number;
  late: number;
}

/** The player who misses the snapshot that is lost in this event. */
function loserOf(trace: Trace, id: number): ProcessId | undefined {
  if (trace.kind(id) !== 'lost') return undefined;
  const sent = trace.cause(id);
  return messageAt(trace, sent)?.type === 'Snapshot' ? trace.lanes[trace.to(sent)] : undefined;
}

/** Age of the picture as points (µs, µs): it grows with time, and falls with each newer snapshot. */
export function ageLine(
  { shown }: Pick<Screen, 'shown'>,
  until: TrueTime,
): readonly (readonly [at: TrueTime, age: number])[] {
  return shown.flatMap(({ at, taken }, index) => {
    const end = shown[index + 1]?.at ?? until;
    return [
      [at, at - taken],
      [end, end - taken],
    ] as const;
  });
}

/** The highest point of that line. */
function oldestAge({ shown, oldest }: Pick<Screen, 'shown' | 'oldest'>, until: TrueTime): number {
  return Math.max(oldest, until - (shown.at(-1)?.taken ?? until));
}
