/** The questions on a teacher's diagram: its timestamps, the orders of its broadcasts, its cuts and its bars. */

import { no, whichTimestamps, yes } from '#strings/practice.ts';
import * as strings from '#strings/practice-diagram.ts';
import * as clocks from '#strings/practice-logical-clocks.ts';
import { joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { clockText, type StampDetail } from '../../core/model/trace/logical-clock.ts';
import type { StateCell, StateColumn } from '../../core/questions/exam.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { judgeBars } from '../../story/drawn/bars.ts';
import { markedCuts, sentBackwards } from '../../story/drawn/cuts.ts';
import { cutName, tellBars, tellCut, tellInitial } from '../../story/drawn/tell-drawn.ts';
import { laneLabel, stampLabel } from '../../story/marks/diagram-labels.ts';
import { ORDERS, ordersOf } from '../../story/orders/sheet-orders.ts';
import { ORDER_NAMES, tellOrder } from '../../story/orders/tell-orders.ts';
import { shareRight, splitCells, tableToFill } from './exam/cells.ts';
import { byLetter, letteredEvents } from './lettered-events.ts';
import type { Grader, LetteredEvent, Question } from './question.ts';

export const MAX_LETTERS = 26;

interface Asked extends Pick<Question, 'kind' | 'asks' | 'note'> {
  readonly takes: NonNullable<StateColumn['takes']>;
  /** Those of one lane share a table, so that the fields stay near the picture. */
  readonly rows: readonly {
    readonly lane?: number;
    readonly name: string;
    readonly key: StateCell;
    readonly says: string;
  }[];
}

export function diagramQuestions(run: Simulation, seed: number): readonly Question[] {
  const { scenario, protocol, trace, reached } = run;
  if (trace.steps('stamp').length > MAX_LETTERS) return [];
  const events = namedEvents(run);
  const asked = [askStamps(run, events), askOrders(run), askCuts(run), askBars(run)].filter(
    ({ rows }) => rows.length > 0,
  );
  return asked.map(({ takes, rows, ...words }): Question => {
    const tables = [...new Set(rows.map(({ lane }) => lane))].map((lane) => ({
      columns: [{ title: '', takes }],
      rows: rows.filter((row) => row.lane === lane).map(({ name, key }) => ({ name, cells: [key] })),
    }));
    const { form, answer } = tableToFill(tables);
    const exam: Grader = {
      form: 'paper',
      score: (given) => shareRight(answer, given),
      review: (given) =>
        rows.map(({ says }, row) => ({
          says,
          isWrong: splitCells(given)[row] !== splitCells(answer)[row],
          run: undefined,
        })),
    };
    const own = { run, asksStamps: words.kind === 'timestamps' };
    return {
      ...words,
      ...{ seed, scenario, protocol, form, answer, exam },
      id: `${seed}.${words.kind}`,
      at: reached,
      situation: strings.situation,
      picture: { kind: 'events', events, marked: undefined, showsStamps: false, own },
      cards: [],
      reasons: rows.map(({ says }) => ({ says })),
      mistakes: [],
    };
  });
}

/** By the teacher's labels if they tell all events apart, and otherwise by letters. */
function namedEvents(run: Simulation): readonly LetteredEvent[] {
  const lettered = letteredEvents(run.trace, run.trace.steps('stamp'));
  const named = lettered.map((one) => ({ ...one, letter: stampLabel(run, one.event) ?? one.letter }));
  return new Set(named.map(({ letter }) => letter)).size === named.length ? named : lettered;
}

function askStamps(run: Simulation, events: readonly LetteredEvent[]): Asked {
  const { scenario, protocol, trace } = run;
  const isVector = protocol.logicalClock === 'vector';
  const lanes = scenario.processes.map((id) => laneLabel(run, id));
  const rows = byLetter(countsAsUsual(scenario) ? events : []).map(({ letter, event, lane }) => {
    const { before, received, value } = trace.extra(event) as StampDetail; // the detail of a `stamp` step
    const who = lanes[lane] ?? '';
    const how =
      received === undefined
        ? clocks.counts(who, clockText(before), clockText(value))
        : clocks.merges(who, clockText(before), clockText(received), clockText(value));
    return { lane, name: letter, key: value, says: `${letter}: ${how}` };
  });
  const note = joined([isVector ? strings.vectorClocks(lanes.join(', ')) : strings.lamportClocks, clocks.conventions]);
  return { kind: 'timestamps', asks: whichTimestamps, note, takes: isVector ? 'list' : 'number', rows };
}

/** Otherwise the stamps do not follow from the picture. */
function countsAsUsual({ initial, flaws, rules, faults }: Scenario): boolean {
  return (
    Object.keys({ ...initial, ...rules }).length + flaws.length === 0 && faults.every(({ kind }) => kind !== 'wipe')
  );
}

function askOrders(run: Simulation): Asked {
  const orders = ordersOf(run);
  const rows = ORDERS.flatMap((order) => {
    const verdict = orders?.[order] ?? 'undecided';
    if (verdict === 'undecided') return [];
    return { name: ORDER_NAMES[order], key: verdict === 'holds' ? 'yes' : 'no', says: tellOrder(run, order, verdict) };
  });
  return { kind: 'orders', asks: strings.whichOrders, note: strings.deliveries, takes: { yes, no }, rows };
}

function askCuts(run: Simulation): Asked {
  const cuts = markedCuts(run);
  const rows = cuts.map((cut, index) => ({
    name: cutName(cuts, index),
    key: sentBackwards(run.trace, cut).length === 0 ? 'yes' : 'no',
    says: tellCut(run, cuts, index),
  }));
  return { kind: 'cuts', asks: strings.whichCuts, note: strings.cutsAreDashed, takes: { yes, no }, rows };
}

function askBars(run: Simulation): Asked {
  const asked = { kind: 'linearizability', asks: strings.isLinearizable, takes: { yes, no } };
  const judged = judgeBars(run);
  if (judged === undefined || 'unread' in judged || judged.verdict.verdict === 'undecided')
    return { ...asked, note: undefined, rows: [] };
  const key = judged.verdict.verdict === 'holds' ? 'yes' : 'no';
  const note = joined([strings.barsAreOperations, tellInitial(judged.initial)]);
  return { ...asked, note, rows: [{ name: strings.linearizable, key, says: tellBars(run, judged) }] };
}
