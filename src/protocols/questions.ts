/** The "Can …?" questions of a topic: the files `ID/questions/NUMBER-NAME.scenario`. The number sets the order. */
import { present } from '../core/base/assert.ts';
import { encodeScenario } from '../core/scenario/link/link-parts.ts';

export interface Question {
  readonly id: string;
  readonly title: string;
  /** A scenario with a `goal` line. */
  readonly text: string;
}

const FILES = import.meta.glob('./*/questions/*.scenario', { query: '?raw', import: 'default', eager: true });

export function questionsOf(protocol: string): readonly Question[] {
  const files = Object.entries(FILES).filter(([file]) => file.startsWith(`./${protocol}/`));
  files.sort(([one], [other]) => (one < other ? -1 : 1));
  return files.map(([file, text]) => readQuestion(file, text));
}

export function addressOf({ text }: Question): string {
  return `#v1/${encodeScenario(text.trimEnd(), undefined, false)}`;
}

function readQuestion(file: string, text: string): Question {
  const title = present(/^title "(.*)"$/m.exec(text)?.[1], `a title in ${file}`);
  return { id: file.replace(/^.*\/\d+-|\.scenario$/g, ''), title, text };
}
