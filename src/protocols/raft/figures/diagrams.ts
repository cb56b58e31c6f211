/** The open run under each way to read: how long reads take, how many are answered, whether time runs backwards. */

import { runWith } from '../../common/run-with.ts';
import type { Box, Diagram, Entry, Micros, Operation, Shape, Simulation } from '../../toolkit.ts';
import { inMs, paragraph, path, table } from '../../toolkit.ts';
import { READ_POLICIES, type ReadPolicy } from '../algorithm/options.ts';
import * as strings from './read-strings.ts';

const TITLES: Readonly<Record<ReadPolicy, string>> = {
  log: strings.byLog,
  'read-index': strings.byReadIndex,
  lease: strings.byLease,
  'leader-local': strings.byLeaderAlone,
  'pinned-follower': strings.byPinnedFollower,
  'any-follower': strings.byAnyFollower,
};

const reads: Diagram = {
  *prepare(open) {
    const results: (Latencies & { readonly policy: ReadPolicy; readonly remarks: readonly Entry[] })[] = [];
    const hasReads = open.scenario.workload.some(({ op }) => op === 'read');
    for (const policy of hasReads ? READ_POLICIES : []) {
      const run = yield* runWith(open, { reads: policy });
      results.push({ policy, remarks: remarksOn(run), ...readLatencies(run.trace.operations) });
    }
    if (results.every(({ asked }) => asked === 0)) return ({ width }) => [paragraph(strings.noReads, width, 'muted')];
    const slowest = Math.max(1, ...results.map(({ spent }) => spent.at(-1) ?? 0));
    const columns = [
      strings.reads,
      strings.timeToAnswer(milliseconds(slowest)),
      strings.median,
      strings.longest,
      strings.answered,
    ];
    const rows = results.map(({ policy, remarks, spent, asked }) => {
      const median = milliseconds(quantile(spent, 0.5));
      const words = strings.timesOf(TITLES[policy], median, milliseconds(quantile(spent, 0.99)));
      const times = { words, draw: (box: Box) => drawTimes(spent, slowest, box) };
      return {
        cells: [
          [[TITLES[policy], 'ink'] as const, ...remarks],
          times,
          median,
          milliseconds(spent.at(-1)),
          `${spent.length}/${asked}`,
        ],
        isChosen: policy === (open.scenario.options.reads ?? 'log'),
      };
    });
    const [asking, leased] = (['read-index', 'lease'] as const).map((wanted) =>
      quantile(results.find(({ policy }) => policy === wanted)?.spent ?? [], 0.5),
    );
    const comparison = asking && leased ? [strings.mediansOf(milliseconds(asking), milliseconds(leased))] : [];
    return ({ width }) => [
      ...comparison.map((text) => paragraph(text, width, 'ink')),
      paragraph(strings.sameRunUnderEach, width, 'muted'),
      table(columns, rows, width),
    ];
  },
};

export const diagrams: Readonly<Record<string, Diagram>> = { reads };

function remarksOn({ matches, verdicts }: Simulation): readonly Entry[] {
  const backwards = matches.filter(({ situation }) => situation === 'time-backwards').length;
  const holds = verdicts.find(({ claim }) => claim === 'linearizable')?.holds;
  const remarks: Entry[] = [];
  if (holds === true) remarks.push([strings.linearizable, 'role-leading']);
  if (holds === false) remarks.push([strings.notLinearizable, 'fault']);
  if (backwards > 0) remarks.push([strings.backwards(backwards), 'fault']);
  return remarks;
}

/** A dot for each read, and a line at the median. The dots take three rows, so that equal times lie side by side. */
function drawTimes(spent: readonly number[], slowest: number, { x, y, width, height }: Box): readonly Shape[] {
  const xOf = (time: number) => Math.round(x + (width * time) / slowest);
  const middle = y + height / 2;
  const dots = new Set(spent.map((time, index) => `M${xOf(time)} ${middle + 7 * ((index % 3) - 1)}h0.1`));
  const median = quantile(spent, 0.5);
  return [
    path(`M${x} ${middle}h${width}`, { stroke: 'line', strokeWidth: 1 }),
    path([...dots].join(''), { stroke: 'accent', strokeWidth: 5, opacity: 0.6 }),
    path(median === undefined ? '' : `M${xOf(median)} ${middle - 11}v22`, { stroke: 'ink', strokeWidth: 2 }),
  ];
}

function milliseconds(micros: number | undefined): string {
  return micros === undefined ? '–' : inMs(micros, micros < 10_000 ? 1 : 0);
}

interface Latencies {
  /** Of those answered, in growing order. */
  readonly spent: readonly Micros[];
  readonly asked: number;
}

export function readLatencies(operations: readonly Operation[]): Latencies {
  const reads = operations.filter(({ op }) => op === 'read');
  const spent = reads.flatMap(({ invoke, return: answered, status }) =>
    answered === null || status !== 'ok' ? [] : [answered - invoke],
  );
  return { spent: spent.sort((a, b) => a - b), asked: reads.length };
}

/** The smallest value that at least this share of all does not exceed; undefined: there is none. */
export function quantile(sorted: readonly Micros[], share: number): Micros | undefined {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)];
}
