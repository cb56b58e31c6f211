/** The options of `draw` that overrule a diagram's marks, and the marks that keep them in the file. */

import type { Mark } from '../../../core/model/mark.ts';
import type { Micros, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { MAX_MARKS } from '../../../core/scenario/limits.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { type DiagramChoices, diagramChoices, switchesText } from '../../../draw/diagram/space-time/choices.ts';
import { WHOLE_RUN, withFirstPart } from '../../../draw/diagram/space-time/first-part.ts';
import { firstFrom } from '../../../draw/timeline/messages/endings.ts';
import { eventQuery } from '../../../story/marks/mark-query.ts';
import { findEvent } from '../../../story/marks/placed-marks.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { OptionError } from '../../api/input-error.ts';
import { readChoice, readNumber } from '../../api/options.ts';
import type { Arguments, Command } from '../command.ts';
import { printError } from '../stderr.ts';

export const DIAGRAM_OPTIONS: Command['options'] = {
  time: { value: 'DIRECTION', help: 'of the diagram: sideways, down or up' },
  from: { value: 'MS', help: 'where the diagram begins' },
  to: { value: 'MS', help: 'where the diagram ends' },
  stamps: { value: 'CLOCK', help: 'of the diagram: lamport, vector or none' },
  blank: { help: 'the diagram as an exercise: empty boxes for stamps, and no run in the file' },
  'with-run': { help: 'a blank diagram carries its run too, and so its solution' },
};

export function readTime(values: Arguments['values'], name: string, duration: Micros): TrueTime | undefined {
  const ms = readNumber(values[name], name, 0, duration / 1000);
  return ms === undefined ? undefined : Math.round(ms * 1000);
}

export function readOverrides(values: Arguments['values'], run: Simulation): Partial<DiagramChoices> {
  const { time, spacing, stamps, blank } = values;
  const [from, to] = ['from', 'to'].map((name) => readTime(values, name, run.scenario.duration));
  const marked = diagramChoices(run);
  const span = { from: from ?? marked.from, to: to ?? marked.to };
  if (span.from > span.to)
    throw new OptionError('from', `from ${span.from / 1000} is after --to ${span.to / 1000}, where the diagram ends`);
  if (stamps === 'none' && (blank || marked.isBlank))
    throw new OptionError('stamps', 'stamps none leaves a blank diagram nothing to fill in');
  const [first, last] = outerEvents(run, span);
  const direction = time === undefined ? undefined : readChoice(time, 'time', ['sideways', 'down', 'up']);
  return {
    ...span,
    // A mark names an event and not a time. The span shrinks to its events, so that the file opens as it was drawn.
    ...(first <= last && from !== undefined && from > 0 && { from: run.trace.at(first) }),
    ...(first <= last && to !== undefined && to < run.reached && { to: run.trace.at(last) }),
    ...(direction && { isDown: direction === 'down', isUp: direction === 'up' }),
    ...(spacing !== undefined && { isToScale: spacing === 'true' }),
    ...(stamps !== undefined && { stamps: readChoice(stamps, 'stamps', ['lamport', 'vector', 'none']) }),
    ...(blank === true && { isBlank: true }),
  };
}

/** The scenario whose marks give these choices. */
export function markedScenario(run: Simulation, choices: DiagramChoices): Scenario {
  const { scenario } = run;
  const marked = diagramChoices(run);
  const text = switchesText(run, choices);
  const changes = new Map<Mark['kind'], readonly Mark[]>();
  if (text !== switchesText(run, marked)) changes.set('diagram', text ? [{ kind: 'diagram', at: 'start', text }] : []);
  const [first, last] = outerEvents(run, choices);
  const markAt = (kind: Mark['kind'], event: number): readonly Mark[] => {
    const at = first <= last ? eventQuery(run, event) : undefined;
    if (at !== undefined && findEvent(run, at) === event) return [{ kind, at }];
    printError(`warning: the file will open without --${kind === 'from' ? kind : 'to'}: no event there can be marked`);
    return [];
  };
  if (choices.from !== marked.from) changes.set('from', choices.from === 0 ? [] : markAt('from', first));
  if (choices.to !== marked.to) changes.set('until', choices.to === run.reached ? [] : markAt('until', last));
  // The command draws all of a long run, and its file must open so.
  if (changes.size === 0 && withFirstPart(run) !== run) changes.set('from', [WHOLE_RUN]);
  if (changes.size === 0) return scenario;
  const marks = [(scenario.marks ?? []).filter(({ kind }) => !changes.has(kind)), ...changes.values()].flat();
  if (marks.length <= MAX_MARKS) return { ...scenario, marks };
  printError(`warning: the file will open without these options: a run has at most ${MAX_MARKS} marks`);
  return scenario;
}

/** In a span without events, the last is before the first. */
function outerEvents({ trace }: Simulation, { from, to }: TimeSpan): readonly [first: number, last: number] {
  return [firstFrom(trace, from), trace.countAt(to) - 1];
}
