/** The question of a step: choices, or something to press. */

import { quote } from '../../core/base/sentences.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../core/scenario/query/read-query.ts';
import { readDuration } from '../../core/scenario/units.ts';
import { choiceId } from './ids.ts';
import type { Choice, Question } from './lesson.ts';
import { MAX_CHOICES, MAX_LINE_LENGTH } from './limits.ts';
import { fieldOf, given, type Page } from './page.ts';
import { isName } from './press-names.ts';
import { type Field, type Part, unindented } from './read-lines.ts';
import { readSource } from './read-source.ts';
import { ANY_OTHER } from './wrong-presses.ts';

const PICKS = ['process', 'link', 'event'] as const;
const OF_CHOICE = ['id', 'reason', 'run', 'at', 'until'] as const;
const CHOICE_FIELD = new RegExp(`^(${OF_CHOICE.join('|')}) ?:(.*)$`, 'is');

export function readQuestion(page: Page, part: Part): Question | undefined {
  const field = fieldOf(part, 'question');
  if (field === undefined) {
    for (const key of ['press', 'answer', 'reason', 'ask at'] as const)
      if (page.value(part, key) !== undefined)
        page.wrongAt(part, key, `"${key}:" belongs to a question, and this step has none`);
    return undefined;
  }
  if (field.value === '') page.wrong(field.line, '"question:" is followed by the question');
  const asked = { question: field.value, reason: page.value(part, 'reason') ?? '' };
  const press = page.value(part, 'press');
  if (press === undefined) return { ...asked, choices: readChoices(page, field, part) };
  const pick = PICKS.find((one) => one === press);
  const answer = page.value(part, 'answer');
  if (pick === undefined)
    page.wrongAt(part, 'press', `${quote(press)} cannot be pressed: it is process, link or event`);
  if (answer === undefined) page.wrongAt(part, 'press', 'the right answer is missing: "answer:"');
  const wrong = choicesIn(page, field);
  const isPress = (text: string) => pick !== 'event' || text === ANY_OTHER;
  if (wrong.some(({ text, reason, ...others }) => !reason || !isPress(text) || Object.keys(others).length > 0))
    page.wrong(
      field.line + 1,
      'a question has choices or "press:", not both. With "press:", a line with "- " names wrong processes or links, or says "any other", and has only a "reason:"',
    );
  if (pick === 'event') page.read(part, 'answer', readEvent);
  else if (!isName(answer ?? '')) page.read(part, 'answer', readValue);
  return { ...asked, pick: pick ?? 'process', answer: answer ?? '', ...(wrong.length > 0 && { wrong }) };
}

function choicesIn(page: Page, { block, line }: Field): readonly Choice[] {
  const starts = block.flatMap((written, index) => (written.startsWith('- ') ? [index] : []));
  const stray = block.slice(0, starts[0]).findIndex((written) => written.trim() !== '');
  if (stray >= 0) page.wrong(line + 1 + stray, 'a choice stands on a line that begins with "- "');
  return starts.map((start, index) => readChoice(page, block.slice(start, starts[index + 1]), line + 1 + start));
}

function readChoices(page: Page, field: Field, part: Part): readonly Choice[] {
  const { line } = field;
  const choices = choicesIn(page, field);
  if (choices.length < 2 || choices.length > MAX_CHOICES)
    page.wrong(line, `a question has 2 to ${MAX_CHOICES} choices, each on a line that begins with "- "`);
  else if (choices.every(({ right }) => right === undefined))
    page.wrong(line, 'no choice is right: write "right" on an indented line below one');
  else if (new Set(choices.map(choiceId)).size < choices.length)
    page.wrong(line, 'two choices have the same id: without "id:", it is the letter of their place');
  if (page.value(part, 'answer') !== undefined)
    page.wrongAt(part, 'answer', '"answer:" belongs to a question with "press:"');
  return choices;
}

/** `lines`: the choice, which stands at `line`, and what is indented below it. */
function readChoice(page: Page, lines: readonly string[], line: number): Choice {
  const fields: Field[] = [];
  let right: true | string | undefined;
  let isSilent = false;
  for (let index = 0; index < lines.length; index += 1) {
    const text = lines[index]?.trim() ?? '';
    const [, name, value = ''] = CHOICE_FIELD.exec(text) ?? [];
    const key = OF_CHOICE.find((one) => one === name?.toLowerCase());
    if (text.length > MAX_LINE_LENGTH) page.wrong(line + index, `a line has at most ${MAX_LINE_LENGTH} characters`);
    if (key !== undefined) {
      const block = key === 'run' ? deeperThan(lines, index) : [];
      fields.push({ key, value: value.trim(), line: line + index, block: unindented(block) });
      index += block.length;
    } else if (text === 'right') right = true;
    else if (text === 'silent') isSilent = true;
    else if (/^right when\b/.test(text)) {
      right = text.slice('right when'.length).trim();
      const read = readCondition(right);
      if (!read.ok) page.wrong(line + index, read.error);
    } else if (index > 0 && text !== '')
      page.wrong(
        line + index,
        'below a choice stands "right", "right when …", "reason:", "run:", "at:", "until:", "silent" or "id:"',
      );
  }
  const own = readChoiceFields(page, { line, fields, text: '', stray: [] });
  return { text: lines[0]?.slice(2).trim() ?? '', ...given({ right }), ...own, ...(isSilent && { isSilent: true }) };
}

function readChoiceFields(page: Page, part: Part): Omit<Choice, 'text' | 'right'> {
  page.check(part, OF_CHOICE);
  const id = page.value(part, 'id');
  const reason = page.value(part, 'reason');
  const run = readSource(page, part, 'run');
  const at = page.read(part, 'at', readDuration);
  const until = page.read(part, 'until', readDuration);
  if (id !== undefined && !/^[a-z]$/.test(id))
    page.wrongAt(part, 'id', `${quote(id)} is no id of a choice: a letter from a to z`);
  if (run === undefined && (at ?? until) !== undefined)
    page.wrong(part.line, '"at:" and "until:" below a choice belong to its "run:", and it has none');
  if ((at ?? 0) > (until ?? Number.POSITIVE_INFINITY))
    page.wrongAt(part, 'until', 'the run cannot play back: "until" is before "at"');
  return given({ id, reason, run, at, until });
}

/** The lines after `index` that are blank, or indented more than it. */
function deeperThan(lines: readonly string[], index: number): readonly string[] {
  const depth = lines[index]?.search(/\S/) ?? 0;
  const below = lines.slice(index + 1);
  const end = below.findIndex((line) => line.trim() !== '' && line.search(/\S/) <= depth);
  return end < 0 ? below : below.slice(0, end);
}
