/** The grammar of a selection: a kind of event, and then a name, places and tests in any order. */

import { unknownWord } from '../../base/sentences.ts';
import { misunderstand, type Words } from '../../language/words.ts';
import { type FieldTest, PLACES, type Selection } from './selection.ts';

// biome-ignore format: a table
export const KIND_WORDS = [
  'event', 'operation', 'send', 'receive', 'lost', 'timer', 'step',
  'crash', 'restart', 'pause', 'resume', 'clock', 'respond', 'fault', 'moot',
] as const;

/** `crash S1` is `crash on S1`. The only name that these kinds have is that of `restart wiped`. */
const OF_A_PROCESS: readonly string[] = ['crash', 'restart', 'pause', 'resume'];
export const WIPED = 'wiped';

/** Reads the names and operands of a selection. A query splits its text at blanks, and a goal also at operators. */
export interface SelectionVocabulary<Operand> {
  /** Whether a name comes next, and not what follows the selection. */
  isName(): boolean;
  name(kind: string): string;
  processes(): readonly Operand[];
  /** Reads a test, if one comes next. `mayBeName`: a name could stand here too. */
  test(mayBeName: boolean): FieldTest<Operand> | undefined;
  /** Reads a part in words of its own, if one comes next. */
  phrase?(): boolean;
}

export function readSelection<Operand>(words: Words, vocabulary: SelectionVocabulary<Operand>): Selection<Operand> {
  const written = words.take();
  const word =
    KIND_WORDS.find((one) => one === written.toLowerCase()) ??
    misunderstand(unknownWord(written, 'not a kind of event', KIND_WORDS));
  const kind = word === 'event' ? undefined : word === 'operation' ? 'invoke' : word;
  const places: Selection<Operand>['places'][number][] = [];
  const tests: FieldTest<Operand>[] = [];
  let name: string | undefined;
  for (;;) {
    const test = vocabulary.test(name === undefined && !(OF_A_PROCESS.includes(word) && places.length > 0));
    const place = test ? undefined : PLACES.find((one) => words.skip(one));
    if (test !== undefined) tests.push(test);
    else if (place !== undefined) places.push({ place, among: vocabulary.processes() });
    else if (vocabulary.phrase?.()) continue;
    else if (!vocabulary.isName()) return { kind, name, places, tests };
    else if (OF_A_PROCESS.includes(word) && places.length === 0 && !words.peek().includes(WIPED))
      places.push({ place: 'on', among: vocabulary.processes() });
    else if (name === undefined) name = vocabulary.name(word);
    else misunderstand(unknownWord(words.peek(), 'not a way to choose events', [...PLACES, 'FIELD=VALUE']));
  }
}
