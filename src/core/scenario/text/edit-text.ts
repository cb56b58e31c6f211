/** A scenario's text, without some of its lines and with others: how a try or a lesson's step changes a run. */
import { fail, ok, type Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { CODE_SEPARATOR } from './code.ts';

/** Each line begins with `- ` or `+ `. What is put in right after what was taken out stands in its place, else at the end. */
export function editText(text: string, lines: readonly string[]): Result<string, string> {
  // Each line has a slot, which also takes what replaces it: no edit moves or searches the other lines.
  const slots: Slot[] = text.split('\n').map((line) => [line]);
  const mark = slots.findIndex(([line]) => line?.trim() === CODE_SEPARATOR);
  const end: Slot = [];
  slots.splice(mark < 0 ? slots.length : mark, 0, end);
  const places = new Map<string, { readonly all: [Slot, number][]; taken: number }>();
  const note = (slot: Slot, index: number) => {
    const words = wordsOf(slot[index] ?? '');
    const known = places.get(words) ?? { all: [], taken: 0 };
    places.set(words, known);
    known.all.push([slot, index]);
  };
  for (const slot of slots) if (slot !== end) note(slot, 0);
  let current = end;
  for (const line of lines) {
    const written = line.slice(2).trim();
    if (line.startsWith('+')) {
      note(current, current.push(written) - 1);
      continue;
    }
    const known = places.get(wordsOf(written));
    const [slot, index] = known?.all[known.taken++] ?? [];
    if (slot === undefined || index === undefined)
      return fail(`the run before has no line ${quote(written)} that could be taken out`);
    slot[index] = undefined;
    current = slot;
  }
  return ok(slots.flatMap((slot) => slot.filter((line) => line !== undefined)).join('\n'));
}

/** undefined: a line that was taken out. */
type Slot = (string | undefined)[];

function wordsOf(line: string): string {
  return line.trim().replace(/\s+/g, ' ');
}
