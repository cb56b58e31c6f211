/** The story of a run as text for a terminal. */

import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { msText } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { answerLines, baselineLines } from '../../media/answer-text.ts';
import type { Answer } from '../../story/answer/answer.ts';
import { aboutOf } from '../../story/moments/about.ts';
import { focusOf } from '../../story/moments/focus.ts';
import { requestRows } from '../../story/moments/history.ts';
import type { Moment } from '../../story/moments/moment.ts';
import { allMoments, keyMoment } from '../../story/moments/moments.ts';
import { singleCalls } from '../../story/moments/own-calls.ts';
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
  const numbered = moments.map(({ at, title, text }, index) => {
    const moment = present(all[index], 'moment');
    const colour = index === moments.length - 1 ? ` (${outcome.doubt ?? outcome.result})` : '';
    const repeats = moment.repeats?.length ? ` (and ${moment.repeats.length} more like it)` : '';
    const details = withFocus ? [focusText(run, moment), aboutText(run, moment)] : [];
    const below = [text, ...details].flatMap((line) => (line ? `   ${line}` : []));
    return { at, lines: [`${index + 1}. ${msText(at)}: ${title}${repeats}${colour}`, ...below] };
  });
  // The history also has the requests that are no moments.
  const requests = requestRows(singleCalls(run), all).map(({ at, text }) => ({
    at,
    lines: [`-  ${msText(at)}: ${withNames(run, text)}`],
  }));
  const told = [...requests, ...numbered].sort((a, b) => a.at - b.at).flatMap((row) => row.lines);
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
