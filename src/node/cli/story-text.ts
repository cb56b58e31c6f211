/** The story of a run as text for a terminal. */

import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { msText } from '../../core/base/words.ts';
import { printFaultLine } from '../../core/scenario/print.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { EFFECT_WORDS } from '../../story/effects/effect-words.ts';
import { focusOf } from '../../story/moments/focus.ts';
import type { Moment } from '../../story/moments/moment.ts';
import { allMoments, keyMoment } from '../../story/moments/moments.ts';
import { withNames } from '../../story/names.ts';
import { isAction, originOf } from '../../story/origin.ts';
import { explainRun } from '../api/explain.ts';
import type { FaultMap } from '../api/types.ts';

export function storyText(run: Simulation, withFocus = false, explanation = explainRun(run)): string {
  const { title, moments, outcome, effects, map } = explanation;
  const focuses = withFocus ? atOnce(allMoments(run)).map((moment) => focusText(run, moment)) : [];
  const story = moments.flatMap(({ at, title, text }, index) => [
    `${index + 1}. ${msText(at)}: ${title}${index === moments.length - 1 ? ` (${outcome.result})` : ''}`,
    ...[text, focuses[index]].flatMap((line) => (line ? [`   ${line}`] : [])),
  ]);
  const faultAt = (index: number) => present(run.scenario.faults[index], 'fault');
  const answers = effects
    .filter(({ fault }) => originOf(run).ownFaults.includes(fault) || !isAction(run, faultAt(fault)))
    .map(({ fault, together = [fault], ...effect }) => ({
      ...effect,
      fault,
      together: together.filter((one) => effects[one]?.text === effect.text),
    }))
    .filter(({ fault, together }) => together[0] === fault)
    .flatMap(({ together, kind, verdict, text }) => [
      ...together.map((index) => printFaultLine(faultAt(index))),
      `   ${kind}: ${verdict === kind ? '' : `(${EFFECT_WORDS[verdict]}) `}${text}`,
    ]);
  const lines = [title, '', ...story, ...(answers.length > 0 ? ['', 'What each fault did', ...answers] : [])];
  if (map !== undefined) lines.push('', ...mapLines(run, map));
  // Titles and values come from links, and must not control the terminal.
  return `${lines.map((line) => line.replace(/\p{Cc}/gu, ' ')).join('\n')}\n`;
}

function mapLines(run: Simulation, { text, note, rows }: FaultMap): readonly string[] {
  const table = rows.flatMap(({ target, spans }) => [
    withNames(run, target.replace('-', ' ↔ ')),
    ...spans.map(({ from, to, kind, text }) => `   ${msText(from)} to ${msText(to)}, ${kind}: ${text}`),
  ]);
  return [text, ...table, note];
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
