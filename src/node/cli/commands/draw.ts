import { atOnce } from '../../../core/base/at-once.ts';
import { limitMet } from '../../../core/scenario/limit-met.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import { pictureAt, svgOf } from '../../../media/picture-file.ts';
import { figureNamed, figureTitles, isScene, pictureIds } from '../../../story/figure-titles.ts';
import { isOverview, MAP_FAULTS, mapFaultOf, mapFigureId, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { allMoments, keyMoment } from '../../../story/moments/moments.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { timelineViewOf } from '../../../story/view/timeline-view.ts';
import { OptionError, orThrow } from '../../api/input-error.ts';
import { asOnPage, galleryRunOf, type Opened } from '../../api/open-scenario.ts';
import { readChoice, readNumber } from '../../api/options.ts';
import { warnOfMarks } from '../../api/run-warnings.ts';
import { runScenario } from '../../api/simulate.ts';
import { loadPlan } from '../../api/sweep-plan.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { printError, warn, withProgress } from '../stderr.ts';
import { isOutputFile, writeFolder, writeOut } from '../write-out.ts';

/** Of a timeline, px. */
const SIZE = { width: 1280, height: 640 };

export const command: Command = {
  usage: [
    'SCENARIO [--at MS] [--view FIGURE] [--spacing even|true] [--theme light|dark] [--out FILE]',
    'SCENARIO --moment N [--out FILE]',
    'SCENARIO --moment all --out FOLDER',
  ],
  notes: SCENARIO_HELP,
  options: {
    at: { value: 'MS', help: 'the time to draw (default: the time in the link, or the key moment)' },
    moment: { value: 'N', help: 'a moment by its number, from 1; all writes 1.svg, 2.svg, … into a folder' },
    view: {
      value: 'FIGURE',
      help: 'scene, timeline, map, plot, or another figure such as statechart (default: as the page opens it)',
    },
    spacing: {
      value: 'SPACING',
      help: 'of the timeline: even folds routine, true is true time (default: as in the link, or even)',
    },
    theme: { value: 'THEME', help: 'light (default) or dark' },
    out: { value: 'FILE', help: 'write the SVG to a file, whole or not at all' },
  },
  async run({ positionals, values }) {
    if (values.moment !== undefined && values.at !== undefined)
      throw new OptionError('moment', 'moment and --at both say what to draw: leave one out');
    if (values.moment === 'all' && !isOutputFile(values.out))
      throw new OptionError('moment', 'moment all writes several files: name their folder with --out');
    const theme = readChoice(values.theme ?? 'light', 'theme', ['light', 'dark']);
    const opened = await loadScenario(positionals);
    const { view: opening, shows } = galleryRunOf(opened) ?? {};
    const figure = chosenFigure(opened.protocol, values.view, opened.view?.view ?? opening);
    const linked = timelineViewOf(opened.view ?? {}, opened.scenario.duration);
    const isTrueTime =
      readChoice(values.spacing ?? (linked.isTrueTime ? 'true' : 'even'), 'spacing', ['even', 'true']) === 'true';
    const ms = readNumber(values.at, 'at', 0, opened.scenario.duration / 1000);
    const asked = ms === undefined ? opened.view?.at : Math.round(ms * 1000);
    const simulation = runScenario(figure === PLOT_FIGURE ? await asOnPage(opened) : opened, undefined);
    if (figure === PLOT_FIGURE) orThrow(await loadPlan(simulation));
    warnOfMarks(simulation, warn);
    const end = endOf(simulation);
    const size = figure === 'timeline' ? SIZE : undefined;
    const draw = (at: TrueTime) => {
      const work = pictureAt(simulation, at, {
        ...(figure === 'timeline' && linked),
        figure,
        theme,
        size,
        isTrueTime,
        shows,
      });
      return svgOf(
        withProgress(
          work,
          () => `Drawing the ${mapFaultOf(figure) ? 'fault map' : figure === PLOT_FIGURE ? 'plot' : 'run'}`,
        ),
      );
    };
    if (values.moment === 'all') {
      const files = atOnce(allMoments(simulation)).map(({ at }, index) => [`${index + 1}.svg`, draw(at)] as const);
      writeFolder(files, values.out, 'out');
    } else {
      const number = values.moment ?? (ms === undefined ? opened.view?.moment : undefined);
      const at = timeOfMoment(simulation, number) ?? asked ?? atOnce(keyMoment(simulation))?.at ?? end;
      writeOut(draw(Math.min(at, end)), values.out, 'out');
    }
    const limit = limitMet(simulation);
    if (limit !== undefined) printError(limit);
    return EXIT.ok;
  },
};

/** `opening` is the figure that the link or the gallery names. `--view scene` keeps it if it is a scene. */
function chosenFigure(protocol: Opened['protocol'], view: unknown, opening: string | undefined): string | undefined {
  const titles = figureTitles(protocol);
  const usual =
    opening === 'timeline' || isOverview(opening) ? opening : (figureNamed(titles, opening) ?? titles[0])?.id;
  if (view === undefined || (view === 'scene' && isScene(protocol, usual))) return usual;
  return readChoice(view, 'view', [...pictureIds(protocol), ...MAP_FAULTS.map(mapFigureId), PLOT_FIGURE]);
}

function timeOfMoment(simulation: Simulation, number: unknown): TrueTime | undefined {
  if (number === undefined) return undefined;
  const all = atOnce(allMoments(simulation));
  const moment = all[Number(number) - 1];
  if (moment !== undefined) return moment.at;
  throw new OptionError('moment', `moment takes all, or a number from 1 to ${all.length} in this run, not "${number}"`);
}
