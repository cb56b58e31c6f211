/** A course map: the chapters of a book or the lectures of a course, and what the lab has for each (docs/courses.md). */

export const COURSE_VERSION = 1;

/** Room for about a hundred lessons of one's own. */
export const MAX_COURSE_BYTES = 256 * 1024;
/** More than a year of lectures. */
export const MAX_CHAPTERS = 100;
/** Items of a whole map: all are on one page. */
export const MAX_ITEMS = 500;
/** Runs and lessons that the map holds whole: each is unpacked and read when the map opens. */
export const MAX_OWN_ITEMS = 100;

export interface Course {
  readonly title: string;
  /** Author, and edition or year. */
  readonly by: string;
  /** What people call it: `DDIA`. */
  readonly short: string;
  /** More words that the search finds it by. */
  readonly words: string;
  readonly note: string;
  /** What its parts are called. */
  readonly unit: 'chapter' | 'lecture';
  readonly chapters: readonly Chapter[];
}

/** A chapter or a lecture. */
export interface Chapter {
  /** Greater than that of the chapter before. */
  readonly number: number;
  readonly title: string;
  readonly note: string;
  readonly items: readonly Item[];
  /** Subjects of the chapter that the lab does not have. */
  readonly lacks: readonly string[];
}

export const ITEM_KINDS = ['topic', 'lesson', 'run', 'failure'] as const;

export interface Item {
  readonly kind: (typeof ITEM_KINDS)[number];
  /** `fencing`, `raft/start-up`, or `v1/…` for a run or a lesson that the map holds whole. */
  readonly name: string;
}

export const EMPTY_COURSE: Course = {
  title: '',
  by: '',
  short: '',
  words: '',
  note: '',
  unit: 'lecture',
  chapters: [],
};

export function isOwn({ name }: Item): boolean {
  return /^v\d+\//.test(name);
}

/** Always a fragment: an item cannot lead out of the lab. */
export function itemAddress(item: Item): string {
  if (item.kind !== 'run') return `#/${item.kind}/${item.name}`;
  return isOwn(item) ? `#${item.name}` : `#/${item.name}`;
}

export function printCourse({ title, by, short, words, note, unit, chapters }: Course): string {
  const lines = [
    `course: ${oneLine(title)}`,
    `version: ${COURSE_VERSION}`,
    ...Object.entries({ by, short, words }).flatMap(([key, text]) => (text === '' ? [] : `${key}: ${oneLine(text)}`)),
    ...noteLines(note),
    ...chapters.flatMap((chapter) => [
      '',
      `${unit} ${chapter.number}: ${oneLine(chapter.title)}`,
      ...noteLines(chapter.note),
      ...chapter.items.map(({ kind, name }) => `${kind}: ${name}`),
      ...chapter.lacks.map((subject) => `lacks: ${oneLine(subject)}`),
    ]),
  ];
  return `${lines.map((line) => line.trimEnd()).join('\n')}\n`;
}

/** Every line of a note has the key, so that no text can pass for a field. */
function noteLines(note: string): readonly string[] {
  return note.trim() === ''
    ? []
    : note
        .trim()
        .split(/\r\n?|\n/)
        .map((line) => `note: ${oneLine(line)}`);
}

function oneLine(text: string): string {
  return text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
}
