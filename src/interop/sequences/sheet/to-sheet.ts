/** Turns a sequence diagram into a sheet of vector clocks, whose notes say what was assumed and skipped. */
import * as strings from '#strings/sequence.ts';
import type { Result } from '../../../core/base/result.ts';
import { fail, ok } from '../../../core/base/result.ts';
import {
  MAX_MARKS,
  MAX_NOTES_LENGTH,
  MAX_PROCESSES,
  MAX_TITLE_LENGTH,
  MAX_WORDS_LENGTH,
} from '../../../core/scenario/limits.ts';
import type { Sequence } from '../sequence.ts';
import { labelText, printable, sheetLines, shortened } from './sheet-lines.ts';
import { lanesOf, sheetText } from './sheet-text.ts';
import type { Step } from './step.ts';
import { allStatements, type Choice, type Picks, type Unfolded, unfold } from './unfold.ts';

export interface SequenceSheet {
  /** A scenario, as JSON. */
  readonly text: string;
  readonly title: string;
  readonly notes: string;
  readonly choices: readonly Choice[];
}

/** As many as the plain diagram shows at once. */
const MAX_SHEET_MESSAGES = 200;
/** In all branches together. It bounds the work of unfolding. */
const MAX_STATEMENTS = 1_000;
/** The other marks name the lanes and set the view. */
const MAX_REMARKS = MAX_MARKS - MAX_PROCESSES - 4;
/** How many lines the notes list, and how much of a branch's title. */
const LISTED = { lines: 10, title: 60 };

const SKIPPED = {
  activation: strings.activation,
  numbering: strings.numbering,
  styling: strings.styling,
  box: strings.box,
  destruction: strings.destruction,
  include: strings.include,
  link: strings.link,
  margin: strings.margin,
};

/** `name` is the title of a diagram that has none. */
export function toSheet(sequence: Sequence, name: string, picks: Picks = {}): Result<SequenceSheet, string> {
  const { participants, statements } = sequence;
  if (participants.length > MAX_PROCESSES) return fail(strings.tooManyParticipants(participants.length, MAX_PROCESSES));
  if (participants.length < 2) return fail(strings.tooFewParticipants);
  if (allStatements(statements).length > MAX_STATEMENTS) return fail(strings.tooManyStatements(MAX_STATEMENTS));
  const unfolded = unfold(statements, picks);
  const messages = unfolded.steps.filter(({ kind }) => kind === 'send' || kind === 'local').length;
  if (messages > MAX_SHEET_MESSAGES) return fail(strings.tooManyMessages(messages, MAX_SHEET_MESSAGES));
  const lanes = lanesOf(participants);
  const processes = lanes.map(({ id }) => id);
  const { faults, marks: all, durationMs } = sheetLines(unfolded.steps, processes);
  // Pauses and crosses have no words, and give way to the marks that do.
  const marks = all.filter(({ kind, text }) => all.length <= MAX_REMARKS || (kind !== 'style' && text !== undefined));
  if (marks.length > MAX_REMARKS) return fail(strings.tooManyRemarks(MAX_REMARKS));
  const title = shortened(printable(sequence.title || name), MAX_TITLE_LENGTH);
  const notes = shortened(
    [...(marks.length < all.length ? [strings.tooManyPauses] : []), ...notesOn(sequence, unfolded)].join(' '),
    MAX_NOTES_LENGTH,
  );
  const view = sequence.hasOwnTitle ? 'down rows title' : 'down rows';
  const text = sheetText({ title, notes, lanes, view, faults, marks, durationMs });
  return ok({ text, title, notes, choices: unfolded.choices });
}

/** What the sheet lacks comes first. */
function notesOn({ language, skipped }: Sequence, { steps, choices, assumptions }: Unfolded): readonly string[] {
  const unknown = skipped.flatMap(({ what, line }) => (what === 'unknown' ? line : []));
  const lines = `${unknown.slice(0, LISTED.lines).join(', ')}${unknown.length > LISTED.lines ? ' …' : ''}`;
  const things = new Set(skipped.flatMap(({ what }) => (what === 'unknown' ? [] : SKIPPED[what])));
  const branches = choices.flatMap(({ titles, picked }) =>
    titles
      .toSpliced(picked, 1)
      // To leave a block out is no branch of the author's.
      .filter((title) => title !== strings.without(titles[0] ?? ''))
      .map((title) => `“${shortened(printable(title), LISTED.title)}”`),
  );
  return [
    unknown.length > 0 && strings.notUnderstood(unknown.length, lines),
    strings.readFrom(language),
    ...assumptions,
    things.size > 0 && strings.skipped([...things]),
    steps.some((step) => labelText(wordsOf(step), Infinity).length > MAX_WORDS_LENGTH) && strings.shortened,
    branches.length > 0 && strings.notDrawn(branches),
  ].filter((sentence) => sentence !== false);
}

function wordsOf(step: Step): string {
  if (step.kind === 'departure') return '';
  return step.kind === 'note' || step.kind === 'divider' ? step.words : step.message.words;
}
