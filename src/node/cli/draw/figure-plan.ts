/** Decides what `draw` shows of a run, and what its files carry. */
import { atOnce } from '../../../core/base/at-once.ts';
import type { Scenario, TrueTime } from '../../../core/model/scenario.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { runDiagram } from '../../../draw/diagram/space-time/run-diagram.ts';
import { isExercise } from '../../../media/is-exercise.ts';
import { type PictureOptions, TIMELINE_SIZE } from '../../../media/picture-file.ts';
import { allMoments, keyMoment } from '../../../story/moments/moments.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { linkViewOf, timelineViewOf } from '../../../story/view/timeline-view.ts';
import { InputError, OptionError } from '../../api/input-error.ts';
import { galleryRunOf, type Opened } from '../../api/open-scenario.ts';
import type { Arguments } from '../command.ts';
import { printError } from '../stderr.ts';
import { markedScenario, readOverrides, readTime } from './diagram-options.ts';

export interface FigurePlan {
  /** One for each picture. */
  readonly times: readonly TrueTime[];
  readonly options: PictureOptions;
  /** undefined: the files carry no run. */
  readonly scenario: Scenario | undefined;
  /** Besides the figure and the time. */
  readonly view?: LinkView;
}

export function planFigure(
  run: Simulation,
  opened: Opened,
  values: Arguments['values'],
  isTimeline: boolean,
): FigurePlan {
  const { scenario, view = {} } = opened;
  const linked = timelineViewOf(view, scenario.duration);
  const isTrueTime = values.spacing === undefined ? linked.isTrueTime === true : values.spacing === 'true';
  const asked = readTime(values, 'at', scenario.duration);
  const number = values.moment ?? (asked === undefined ? view.moment : undefined);
  const times =
    number === undefined
      ? [asked ?? view.at ?? atOnce(keyMoment(run))?.at ?? endOf(run)]
      : numbered(atOnce(allMoments(run)), number).map(({ at }) => at);
  return {
    times: times.map((at) => Math.min(at, endOf(run))),
    options: { ...(isTimeline && { ...linked, size: TIMELINE_SIZE }), isTrueTime, shows: galleryRunOf(opened)?.shows },
    scenario:
      isTimeline && isExercise(run, { ...linked, figure: 'timeline' }) && !values['with-run'] ? undefined : scenario,
    ...(isTimeline && { view: linkViewOf({ ...linked, isTrueTime }) }),
  };
}

/** A link's time is only its playhead, so the diagram is whole unless an option names a time. */
export function planDiagram(run: Simulation, values: Arguments['values']): FigurePlan {
  const diagram = readOverrides(values, run);
  const { choices, layout, warning, steps } = runDiagram(run, diagram);
  if (layout === undefined) throw new InputError(`${warning} Use --from MS and --to MS.`);
  const asked = readTime(values, 'at', run.scenario.duration);
  const times = values.moment === undefined ? [asked ?? choices.to] : numbered(steps, values.moment);
  if (warning !== undefined) printError(`warning: ${warning}`);
  return {
    times,
    options: { diagram, hidesFuture: (values.moment ?? asked) !== undefined },
    scenario: choices.isBlank && !values['with-run'] ? undefined : markedScenario(run, choices),
  };
}

function numbered<Moment>(all: readonly Moment[], number: unknown): readonly Moment[] {
  if (number === 'all') return all;
  const moment = all[Number(number) - 1];
  if (moment !== undefined) return [moment];
  throw new OptionError('moment', `moment takes all, or a number from 1 to ${all.length} in this run, not "${number}"`);
}
