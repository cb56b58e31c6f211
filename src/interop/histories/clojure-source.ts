/** A history inside Clojure code or a REPL session, as Elle's README and bug reports have it. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { type Edn, isList, isMap, parseValues } from './edn.ts';

const PROMPT = /^[ \t]*[\w.-]*=>/m;
/** Leiningen's prompt for the further lines of a form. */
const CONTINUATION = /^[ \t]*#_=>/gm;

/** It begins with a prompt, a call or a quoted collection. */
export function isClojure(head: string): boolean {
  return /^(?:[\w.-]*=>\s*[(['"]|\([a-z-][\w./>-]*\s|'[[(])/.test(head.replace(/^[ \t]*;.*$/gm, '').trimStart());
}

/** The entries of the one history that the code spells out. Nothing is evaluated. */
export function entriesInClojure(text: string): Result<readonly Edn[], string> {
  const histories: (readonly Edn[])[] = [];
  let linesBefore = 0;
  for (const [index, input] of text.replace(CONTINUATION, '').split(PROMPT).entries()) {
    // After a prompt comes one form. The rest is output, which need not be EDN.
    const forms = parseValues(input, 'edn', index === 0 ? undefined : 1);
    if (!forms.ok) return fail(forms.error.replace(/\d+/, (line) => String(Number(line) + linesBefore)));
    for (const history of forms.value.flatMap(historiesIn)) histories.push(history);
    linesBefore += input.split('\n').length - 1;
  }
  const [only] = histories;
  if (only === undefined)
    return fail(
      'this Clojure code has no vector of operations like [{:type :ok, :value [[:append :x 1]]}]. Code is not run: print the history and give that',
    );
  return histories.length === 1
    ? ok(only)
    : fail(`this Clojure code has ${histories.length} histories; check each alone`);
}

function historiesIn(form: Edn): readonly (readonly Edn[])[] {
  if (!isList(form)) return [];
  return isMap(form[0]) && form[0].has('type') ? [form] : form.flatMap(historiesIn);
}
