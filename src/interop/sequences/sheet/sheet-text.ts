/** Writes a sheet as a scenario of vector clocks. */
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { MAX_MARK_LENGTHS, MAX_PROCESS_NAME_LENGTH } from '../../../core/scenario/limits.ts';
import { labelText, printable, type SheetLines, shortened } from './sheet-lines.ts';

export interface Sheet extends SheetLines {
  readonly title: string;
  readonly notes: string;
  readonly lanes: ReturnType<typeof lanesOf>;
  /** The text of the `mark diagram` line. */
  readonly view: string;
}

/** Returns the scenario as JSON. */
export function sheetText({ title, notes, lanes, view, faults, marks, durationMs }: Sheet): string {
  return JSON.stringify({
    version: VERSION,
    protocol: 'vector',
    title,
    notes,
    processes: lanes.map(({ id }) => id),
    names: Object.fromEntries(lanes.map((lane) => [lane.id, lane.name])),
    duration: durationMs,
    options: { chatter: false },
    faults,
    marks: [
      { kind: 'diagram', at: 'start', text: view },
      ...lanes.flatMap(({ id, name, label }) =>
        label === name ? [] : { kind: 'label', at: 'start', on: id, text: label },
      ),
      ...marks,
    ],
  });
}

/**
 * Uses the participants' names as process ids if they are all distinct and valid ids. Otherwise the ids are P1, P2, ….
 */
export function lanesOf(participants: readonly string[]) {
  const areIds =
    new Set(participants).size === participants.length &&
    participants.every((name) => /^[A-Z][A-Za-z0-9]{0,11}$/.test(name));
  return participants.map((words, index) => {
    const id = areIds ? words : `P${index + 1}`;
    return {
      id,
      name: shortened(printable(words), MAX_PROCESS_NAME_LENGTH) || id,
      label: labelText(words, MAX_MARK_LENGTHS.label) || id,
    };
  });
}
