import { limitMet } from '../../../core/scenario/limit-met.ts';
import {
  PICTURE_FORMATS,
  type PictureBytes,
  type PictureFormat,
  type PngPainter,
  pictureBytes,
} from '../../../media/picture-bytes.ts';
import { pictureAt } from '../../../media/picture-file.ts';
import { DIAGRAM_FIGURE, figureNamed, figureTitles, isScene, pictureIds } from '../../../story/figure-titles.ts';
import { isOverview, MAP_FAULTS, mapFaultOf, mapFigureId, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { InputError, OptionError, orThrow } from '../../api/input-error.ts';
import { asOnPage, galleryRunOf, type Opened } from '../../api/open-scenario.ts';
import { readChoice } from '../../api/options.ts';
import { warnOfMarks } from '../../api/run-warnings.ts';
import { runScenario } from '../../api/simulate.ts';
import { loadPlan } from '../../api/sweep-plan.ts';
import { fontsLack } from '../../raster/fonts-lack.ts';
import { type Arguments, type Command, EXIT } from '../command.ts';
import { DIAGRAM_OPTIONS } from '../draw/diagram-options.ts';
import { drawLog } from '../draw/draw-log.ts';
import { planDiagram, planFigure } from '../draw/figure-plan.ts';
import { logFiles } from '../draw/log-files.ts';
import { LOG_HELP, LOG_OPTIONS } from '../draw/log-options.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { SEQUENCE_OPTIONS } from '../sequence-file.ts';
import { printError, warn, withProgress } from '../stderr.ts';
import { isOutputFile, writeFolder, writeOut } from '../write-out.ts';

export const command: Command = {
  usage: [
    'SCENARIO [--at MS] [--view FIGURE] [--spacing even|true] [--theme light|dark] [--out FILE]',
    'SCENARIO --view diagram [--time down] [--blank] [--from MS] [--to MS] [--out FILE]',
    'SCENARIO --moment N [--out FILE]',
    'SCENARIO --moment all [--format FORMAT] --out FOLDER',
    'LOG… [--execution N] [--from N] [--to N] [--filter WORDS] [--hint HINT] [--out FILE]',
  ],
  notes: [...SCENARIO_HELP, ...LOG_HELP],
  options: {
    at: {
      value: 'MS',
      help: 'the time to draw (default: the time in the link, or the key moment; a diagram is whole)',
    },
    moment: { value: 'N', help: 'a moment by its number, from 1; all writes 1.svg, 2.svg, … into a folder' },
    view: {
      value: 'FIGURE',
      help: 'scene, timeline, diagram, map, plot, or another such as statechart (default: as the page opens it)',
    },
    spacing: {
      value: 'SPACING',
      help: 'of the timeline or diagram: even, or true for true time (default: as in the link, or even)',
    },
    ...DIAGRAM_OPTIONS,
    ...SEQUENCE_OPTIONS,
    ...LOG_OPTIONS,
    theme: { value: 'THEME', help: 'light (default) or dark' },
    format: { value: 'FORMAT', help: 'svg, png, pdf, or tex for the diagram (default: the ending of FILE, or svg)' },
    out: { value: 'FILE', help: 'write to a file, whole or not at all' },
  },
  async run(args) {
    const { positionals, values } = args;
    if (values.moment !== undefined && values.at !== undefined)
      throw new OptionError('moment', 'moment and --at both say what to draw: leave one out');
    if (values.moment === 'all' && !isOutputFile(values.out))
      throw new OptionError('moment', 'moment all writes several files: name their folder with --out');
    const theme = readChoice(values.theme ?? 'light', 'theme', ['light', 'dark']);
    const format = chosenFormat(values);
    const logs = await logFiles(args);
    const named = logs ? await drawLog(logs, args, theme) : await loadScenario(positionals, values);
    if (!('protocol' in named)) {
      if (format === 'tex') throw new InputError('the timeline of a log cannot be written as TikZ: use .pdf for LaTeX');
      const file = await pictureBytes(named, format, undefined, paintPng);
      writeOut(file.bytes, values.out, 'out');
      warnOfTexts([file], format);
      return EXIT.ok;
    }
    const { protocol } = named;
    const figure = chosenFigure(protocol, values.view, named.view?.view ?? galleryRunOf(named)?.view);
    checkOptions(values, figure, format);
    const isPlot = figure === PLOT_FIGURE;
    const opened = isPlot ? await asOnPage(named) : named;
    const run = runScenario(opened, undefined);
    const planned = isPlot && { plot: orThrow(await loadPlan(run)).spec };
    warnOfMarks(run, warn);
    const { times, options, scenario, view } =
      figure === DIAGRAM_FIGURE ? planDiagram(run, values) : planFigure(run, opened, values, figure === 'timeline');
    const files: PictureBytes[] = [];
    for (const at of times) {
      const picture = withProgress(
        pictureAt(run, at, { ...options, figure, theme, hasClosing: values.at === undefined }),
        () => `Drawing the ${mapFaultOf(figure) ? 'fault map' : isPlot ? 'plot' : 'run'}`,
      );
      const shown = { ...view, ...(!isPlot && { at }), ...(figure && { view: figure }) };
      const carried = scenario && { scenario: { ...scenario, ...planned }, protocol, view: shown };
      files.push(await pictureBytes(picture, format, carried, paintPng));
    }
    const numbered = files.map(({ bytes }, index) => [`${index + 1}.${format}`, bytes] as const);
    if (values.moment === 'all') writeFolder(numbered, values.out, 'out');
    else for (const { bytes } of files) writeOut(bytes, values.out, 'out');
    warnOfTexts(files, format);
    const limit = limitMet(run);
    if (limit !== undefined) printError(limit);
    return EXIT.ok;
  },
};

function chosenFormat({ format, out, moment }: Arguments['values']): PictureFormat {
  const ending = PICTURE_FORMATS.find((one) => moment !== 'all' && String(out).toLowerCase().endsWith(`.${one}`));
  const chosen = readChoice(String(format ?? ending ?? 'svg').toLowerCase(), 'format', PICTURE_FORMATS);
  if (chosen !== (ending ?? chosen)) throw new OptionError('format', `format ${chosen} does not fit the name ${out}`);
  if ((chosen === 'png' || chosen === 'pdf') && !isOutputFile(out) && process.stdout.isTTY)
    throw new OptionError('format', `format ${chosen} is not text: name a file with --out`);
  return chosen;
}

/** `opening` is the figure that the link or the gallery names. `--view scene` keeps it if it is a scene. */
function chosenFigure(protocol: Opened['protocol'], view: unknown, opening: string | undefined): string | undefined {
  const titles = figureTitles(protocol);
  const usual =
    opening === 'timeline' || isOverview(opening) ? opening : (figureNamed(titles, opening) ?? titles[0])?.id;
  if (view === undefined || (view === 'scene' && isScene(protocol, usual))) return usual;
  return readChoice(view, 'view', [...pictureIds(protocol), ...MAP_FAULTS.map(mapFigureId), PLOT_FIGURE]);
}

function checkOptions(values: Arguments['values'], figure: string | undefined, format: PictureFormat): void {
  readChoice(values.spacing ?? 'even', 'spacing', ['even', 'true']);
  if (figure === DIAGRAM_FIGURE) return;
  const misplaced = Object.keys(DIAGRAM_OPTIONS).find((name) => name !== 'with-run' && values[name] !== undefined);
  if (misplaced !== undefined)
    throw new OptionError(misplaced, `${misplaced} applies only to --view diagram, and this view is ${figure}`);
  if (format === 'tex')
    throw new InputError(`only --view diagram can be written as TikZ, and this view is ${figure}: use .pdf for LaTeX`);
  // Scripts rely on every view accepting it.
  if (values.spacing !== undefined && figure !== 'timeline')
    printError('warning: --spacing applies only to the timeline and the diagram');
}

const paintPng: PngPainter = async (picture) => (await import('../../raster/rasterise.ts')).paintPng(picture);

function warnOfTexts(files: readonly PictureBytes[], format: PictureFormat): void {
  const missing = [...new Set(files.flatMap((file) => file.missing))];
  const advice =
    format === 'tex' ? 'your document needs a font for them' : 'each is drawn as a box, but an SVG keeps it';
  if (missing.length > 0) printError(`warning: ${fontsLack(missing)}: ${advice}`);
  for (const label of new Set(files.flatMap((file) => file.refused ?? [])))
    printError(`warning: the label ${label} is printed as text: its TeX is malformed or not allowed`);
}
