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
