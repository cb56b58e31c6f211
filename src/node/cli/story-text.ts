/** The story of a run as text for a terminal. */

import { atLeastTimes } from '#strings/run-history.ts';
import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { msText } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { answerLines, baselineLines } from '../../media/answer-text.ts';
import type { Answer } from '../../story/answer/answer.ts';
import { historyOf, historyUpTo, type ShownRow } from '../../story/history/history.ts';
import { aboutOf } from '../../story/moments/about.ts';
import { focusOf } from '../../story/moments/focus.ts';
import type { Moment } from '../../story/moments/moment.ts';
import { allMoments, keyMoment } from '../../story/moments/moments.ts';
import { withNames } from '../../story/names.ts';
import { ordersText } from '../../story/orders/tell-orders.ts';
import { tellRun } from '../../tell/tell-run.ts';
import { type Story, storyOf } from '../api/explain.ts';
import type { FaultMap } from '../api/types.ts';

interface StoryOptions {
  readonly story?: Story;
  readonly answer?: Answer | undefined;
  readonly withFocus?: boolean;
}

export function storyText(run: Simulation, options: StoryOptions = {}): string {
  const { story = atOnce(storyOf(run)), answer = atOnce(tellRun(run, { answer: {} })).answer, withFocus } = options;
  const { title, moments, outcome, map } = story;
  const all = atOnce(allMoments(run));
  const tellMoment = (moment: Moment) => ({
    number: `${all.indexOf(moment) + 1}.`,
    below: [present(moments[all.indexOf(moment)], 'moment').text, ...(withFocus ? detailsOf(run, moment) : [])],
  });
  const rows = historyUpTo(historyOf(run, all), run.reached).flatMap((row) => rowLines(run, row, tellMoment));
  // The outcome, and an author's sentence for the start, have no event.
  const [first = [], last = []] = [true, false].map((isStart) =>
    all.flatMap((moment, index) => {
      const isOutcome = index === all.length - 1;
      if (moment.event !== undefined || isOutcome === isStart) return [];
      const { number, below } = tellMoment(moment);
      const colour = isOutcome ? ` (${outcome.doubt ?? outcome.result})` : '';
      return [`${number} ${msText(moment.at)}: ${moments[index]?.title}${colour}`, ...indented(below)];
    }),
  );
  const told = [...first, ...rows, ...last];
  const lines = [
    title,
    '',
    ...told,
    ...(answer?.effect ? ['', ...baselineLines(run, answer), ...answerLines(run, answer)] : []),
  ];
  const orders = ordersText(run);
  if (orders !== undefined) lines.push('', orders);
  if (map !== undefined) lines.push('', ...mapLines(run, map));
  // Titles and values come from links, and must not control the terminal.
  return `${lines.map((line) => line.replace(/\p{Cc}/gu, ' ')).join('\n')}\n`;
}

type TellMoment = (moment: Moment) => { readonly number: string; readonly below: readonly string[] };

/**
 * A row gets the number of the moment at its time. Its later moments, such as a request's steps, are indented below it.
 */
function rowLines(run: Simulation, row: ShownRow, tell: TellMoment): readonly string[] {
  const { at, text, isOwnText, fate, note = '', times, steps } = row;
  const own = row.moments.find((moment) => moment.at === at);
  const { number = '- ', below = [] } = own ? tell(own) : {};
  const words = isOwnText ? text : withNames(run, text);
  const inner = row.moments
    .filter((moment) => moment !== own)
    .flatMap((moment) => {
      const told = tell(moment);
      const step = steps.find((one) => one.at === moment.at)?.text ?? moment.title;
      return [`${told.number} ${msText(moment.at)}: ${withNames(run, step)}`, ...indented(told.below)];
    });
  return [
    `${number} ${msText(at)}: ${words}${times > 1 ? ` (${atLeastTimes(times)})` : ''}${fate ? ` (${fate.text})` : ''}`,
    ...indented([note && `(${withNames(run, note)})`, ...below.filter((line) => line !== `${words}.`), ...inner]),
  ];
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => (line ? `   ${line}` : []));
}

function detailsOf(run: Simulation, moment: Moment): readonly string[] {
  return [focusText(run, moment), aboutText(run, moment)];
}

function mapLines(run: Simulation, { text, note, rows }: FaultMap): readonly string[] {
  const table = rows.flatMap(({ target, spans }) => [
    withNames(run, target.replace('-', ' ↔ ')),
    ...spans.map(
      ({ from, to, tried, kind, text }) =>
        `   ${msText(from)} to ${msText(to)} (${tried.length} tried), ${kind}: ${text}`,
    ),
  ]);
  return [text, ...table, note];
}

function aboutText(run: Simulation, moment: Moment): string {
  const { processes, values } = aboutOf(run, moment);
  return processes.length + values.length === 0 ? '' : `about ${[...processes, ...values].join(', ')}`;
}

/** `*` marks the key moment, and `!` the key message. */
function focusText(run: Simulation, moment: Moment): string {
  const { messages, silences } = focusOf(run, moment);
  return [
    `${moment === atOnce(keyMoment(run)) ? '* ' : ''}${moment.weight}`,
    ...messages
      .filter(({ step }) => step !== undefined)
      .map(
        ({ step, weight, send, from, to }) =>
          `${step}${weight === 'key' ? '!' : ''} ${run.trace.word(send)} ${from}>${to}`,
      ),
    ...silences.map(({ from, to }) => `silence ${from}>${to}`),
  ].join(', ');
}
