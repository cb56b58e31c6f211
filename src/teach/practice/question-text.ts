/** A question in words alone, for the command line and for a screen reader. */

import * as strings from '#strings/practice.ts';
import * as examStrings from '#strings/practice-exam.ts';
import { joined } from '../../core/base/words.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import type { StepList } from '../../core/questions/exam.ts';
import { laneLabel } from '../../story/marks/diagram-labels.ts';
import { nameOf, withNames } from '../../story/names.ts';
import { hintFor, hintForCell, hintForCells } from './answers.ts';
import { askedCells, tableLines } from './exam/cells.ts';
import { operationText } from './history-questions.ts';
import type { Card, Form, LetteredEvent, Question } from './question.ts';

const MAX_BOXES = 4;

export function questionText(question: Question): string {
  const { situation, note, asks, form } = question;
  return [situation, ...pictureLines(question), joined([note, asks, howToAnswer(form)])].join('\n');
}

export function howToAnswer(form: Form): string {
  if (form.kind === 'run') return examStrings.proveOrBreak;
  if (form.kind === 'table') {
    const cells = askedCells(form.tables);
    const blanks = cells.map(
      ({ label, takes }) => `${label}: ${typeof takes === 'object' && isToTick(takes) ? hintForCell(takes) : '…'}`,
    );
    return joined([`(${blanks.join('; ')})`, hintForCells(cells)]);
  }
  if (!('choices' in form)) return hintFor(form);
  return form.kind === 'several' ? strings.nameAll : `(${form.choices.map(({ words }) => words).join(' / ')})`;
}

/** All that the answer needs of the picture. */
export function pictureLines(question: Question): readonly string[] {
  const { picture, scenario, cards } = question;
  if (picture.kind === 'sheet') return [...picture.tables.flatMap(tableLines), ...stepLines(picture.list)];
  if (picture.kind === 'history') return historyLines(picture.operations).map((line) => withNames(question, line));
  if (picture.kind === 'cards' || picture.showsStamps) return cards.map(cardLine);
  return scenario.processes.map((id, lane) => {
    const own = picture.events.filter((event) => event.lane === lane);
    return `${picture.own ? laneLabel(picture.own.run, id) : nameOf(question, id)}: ${own.map((one) => eventWords(one, picture.events)).join(', ')}.`;
  });
}

/** On paper, a few choices are ticked, and all else is written. */
export function isToTick(choices: Readonly<Record<string, string>>): boolean {
  return Object.keys(choices).length <= MAX_BOXES;
}

export function stepLines(list: StepList | undefined): readonly string[] {
  return list?.steps.map(({ says }, place) => `${place + 1}. ${says}`) ?? [];
}

function cardLine({ title, rows }: Card): string {
  const each = rows.map(({ label, value }) => `${label}: ${typeof value === 'string' ? value : `[${value.cells}]`}`);
  return each.length === 0 ? `${title}.` : `${title} (${each.join('; ')}).`;
}

/** Times are places in the order of calls and answers. */
function historyLines(operations: readonly Operation[]): readonly string[] {
  const times = operations.flatMap((one) => [one.invoke, one.return ?? 0]).sort((a, b) => a - b);
  const place = (at: number | null) => times.indexOf(at ?? 0) + 1;
  return operations.map((one) => strings.lasts(operationText(one), place(one.invoke), place(one.return)));
}

function eventWords({ letter, to, from }: LetteredEvent, all: readonly LetteredEvent[]): string {
  if (from !== undefined) return strings.receivesFrom(letter, all[from]?.letter ?? '');
  return to === undefined ? letter : strings.sends(letter);
}
