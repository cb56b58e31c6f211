/** Classifies the manual's code blocks, for both the page and the test that runs the examples. */

export interface ExampleKind {
  /** The first word after the fence, except that a scenario in JSON counts as `scenario`. */
  readonly language: string;
  /** The second word after the fence: the name by which commands on the same page find the block. */
  readonly file: string | undefined;
}

export function exampleKind(info: string, text: string): ExampleKind {
  const [language = '', file] = info.split(/\s+/);
  return { language: language === 'json' && /^ {0,2}"protocol":/m.test(text) ? 'scenario' : language, file };
}

/** The expectations that an example declares in comments such as `# breaks: linearizable`. */
export function expected(text: string, kind: 'breaks' | 'reaches' | 'says' | 'error'): readonly string[] {
  return text.split('\n').flatMap((line) => (line.startsWith(`# ${kind}: `) ? line.slice(kind.length + 4) : []));
}
