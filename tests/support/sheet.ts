import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../src/protocols/catalog.ts';

/** The lines of a broadcast. `arrivals` are by lane, in ms, and 0 draws no arrow. */
export const cast = (from: number, at: number, ...arrivals: number[]) =>
  arrivals.flatMap((end, to) => (end ? `@${at}ms trigger S${from} timer=castS${to + 1}:${end - at}ms` : [])).join('\n');

export function sheetRun(clock: string, ...lines: string[]) {
  const { value } = parseText([`${clock} duration=2s`, 'set chatter=false', ...lines].join('\n'), catalog);
  return runToEnd(value, catalog(clock));
}

/** A reply overtakes its question. */
export const OVERTAKEN = [cast(1, 100, 200, 300, 900), cast(2, 400, 500, 600, 700)];

/** A bar on a process's lane. Its times are in ms, and differ from those of all other events. */
export function bar(process: string, from: number, to: number, label: string): string[] {
  const [start, end] = [from, to].map((at) => `"near ${at}ms step stamp on ${process}"`);
  return [
    ...[from, to].map((at) => `@${at}ms trigger ${process} timer=local`),
    `mark bar at=${end} on=${start}`,
    ...(label === '' ? [] : [`mark label at=${start} text="${label}"`]),
  ];
}

/** S1 sends to S2, which receives at 200 ms and forwards to S3 from the same dot. */
export const FORWARDED = ['@100ms trigger S1 timer=toS2:100ms', '@200.001ms trigger S2 timer=castS3:199.999ms'];

/** A cut of `FORWARDED` behind the dots of these processes. */
export function cutAfter(...processes: string[]): string[] {
  const dots = { S1: 'near 100ms step stamp on S1', S2: 'first receive on S2', S3: 'first receive on S3' };
  return processes.map((process) => `mark style at="${dots[process]}" text=cut`);
}
