/** The parts of a question that all forms make alike. */

import { valueOrThrow } from '../../../core/base/result.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { StepArrow, StepList } from '../../../core/questions/exam.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { hash } from '../../../core/sim/randomness.ts';
import type { Play } from './play.ts';

export function stepListOf(play: Play): StepList {
  const { trace } = play.run;
  const { taken } = play;
  const { arrows: styles, hidesArrow } = play.setup.model;
  const endAt = (event: EventId) => ({
    process: trace.lanes[trace.lane(event)] ?? '',
    step: taken.findIndex(({ at }) => trace.at(event) <= at),
  });
  const arrows: StepArrow[] = [];
  const crashes: StepArrow['from'][] = [];
  for (let event = trace.countAt(play.openedAt); event < trace.length; event += 1) {
    if (trace.kind(event) === 'crash') crashes.push(endAt(event));
    const style = trace.kind(event) === 'receive' ? styles?.[trace.word(event)] : undefined;
    if (style === undefined) continue;
    const to = endAt(event);
    const step = taken[to.step];
    if (step && hidesArrow?.(trace.word(event), step)) continue;
    const from = endAt(trace.cause(event));
    // A step that says whom its message reaches is drawn in one row, however long the message has waited.
    const isToldHere = step?.by === from.process;
    if (from.process !== to.process) arrows.push({ from: isToldHere ? { ...from, step: to.step } : from, to, style });
  }
  const isUsed = (id: ProcessId) =>
    play.setup.start.processes.includes(id) ||
    taken.some(({ by }) => by === id) ||
    arrows.some(({ from, to }) => from.process === id || to.process === id);
  return { steps: taken, lanes: arrows.length > 0 ? trace.lanes.filter(isUsed) : [], arrows, crashes };
}

/** `drawn` tells this question from others of its kind, in every language. */
export function commonParts({ setup: { protocol, model, start }, run }: Play, drawn: unknown) {
  return {
    id: hash(0, JSON.stringify([run.scenario.faults, drawn])).toString(36),
    protocol,
    scenario: valueOrThrow(normalScenario(run.scenario, protocol), 'run of an exam question'),
    at: run.now,
    situation: model.situation(start),
    note: model.note,
    cards: [],
    mistakes: [],
  };
}

/** The steps from `first` on, for a printed key. */
export function stepsText({ taken }: Play, first = 0): string {
  return taken
    .slice(first)
    .map(({ says }, place) => `(${place + 1}) ${says}`)
    .join(' ');
}
