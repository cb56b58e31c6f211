/** Both ends of a connection as RFC 9293 draws them (figures 6 to 12): a row for each moment, segments between the ends. */
import type { ProcessId, Trace, TrueTime } from '../../sim/define.ts';
import { stepsNamed } from './messages.ts';

export interface StateChange {
  readonly process: ProcessId;
  readonly at: TrueTime;
  /** All that it went through at that moment. */
  readonly states: readonly string[];
}

/** Segments that left together and arrived together. */
export interface Exchange {
  readonly from: ProcessId;
  readonly sentAt: TrueTime;
  readonly types: readonly string[];
  /** The last one of them, as `S1-S2.7`. */
  readonly message: string;
  readonly end: 'arrived' | 'lost' | 'travelling';
  /** undefined: it has not arrived. */
  readonly arrivedAt: TrueTime | undefined;
}

export interface Ladder {
  /** The moments at which something happened, in order. */
  readonly moments: readonly TrueTime[];
  readonly changes: readonly StateChange[];
  readonly exchanges: readonly Exchange[];
}

/** Of the first `events`, between two ends. */
export function ladderOf(trace: Trace, events: number, ends: readonly ProcessId[]): Ladder {
  const changes = ends.flatMap((process) => changesOf(trace, events, process));
  const exchanges = exchangesOf(trace, events, ends);
  const moments = [
    ...changes.map(({ at }) => at),
    ...exchanges.flatMap(({ sentAt, arrivedAt = sentAt }) => [sentAt, arrivedAt]),
  ];
  return { moments: [...new Set(moments)].sort((a, b) => a - b), changes, exchanges };
}

function changesOf(trace: Trace, events: number, process: ProcessId): readonly StateChange[] {
  const changes: StateChange[] = [];
  for (const { at, detail } of stepsNamed(trace, 'state', process, events)) {
    const last = changes.at(-1);
    if (last?.at === at) changes[changes.length - 1] = { ...last, states: [...last.states, detail.state] };
    else changes.push({ process, at, states: [detail.state] });
  }
  return changes;
}

/** Events of each end that are looked at, the latest: many more than a ladder has rows. */
const RECENT = 1000;

function exchangesOf(trace: Trace, events: number, ends: readonly ProcessId[]): readonly Exchange[] {
  const single = new Map<string, Exchange>();
  const lanes = ends.map((end) => trace.lanes.indexOf(end));
  const firsts = lanes.map((lane) => {
    const older = trace.prefix(events).tickCount(lane) - RECENT;
    return older > 0 ? trace.tick(lane, older) : 0;
  });
  for (let event = Math.max(...firsts); event < events; event += 1) {
    const kind = trace.kind(event);
    if ((kind !== 'send' && kind !== 'receive' && kind !== 'lost') || !lanes.includes(trace.from(event))) continue;
    const message = trace.address(event);
    const from = trace.lanes[trace.from(event)] ?? '';
    const known = single.get(message);
    if (kind === 'send')
      single.set(message, {
        from,
        message,
        sentAt: trace.at(event),
        types: [trace.word(event)],
        end: 'travelling',
        arrivedAt: undefined,
      });
    else if (kind === 'lost' && known !== undefined) single.set(message, { ...known, end: 'lost' });
    else if (kind === 'receive' && known !== undefined)
      single.set(message, { ...known, end: 'arrived', arrivedAt: known.arrivedAt ?? trace.at(event) });
  }
  return together([...single.values()]);
}

function together(single: readonly Exchange[]): readonly Exchange[] {
  const groups = new Map<string, Exchange>();
  for (const one of single) {
    const key = `${one.from}/${one.sentAt}/${one.end}/${one.arrivedAt}`;
    const group = groups.get(key);
    groups.set(key, group === undefined ? one : { ...one, types: [...group.types, ...one.types] });
  }
  return [...groups.values()];
}
