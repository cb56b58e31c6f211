/** Below an editor, what it has understood of a goal, a condition or a query. */
import * as strings from '#strings/paraphrase.ts';
import controls from './controls.module.css';

export function ReadAs({ words }: { readonly words: string | undefined }) {
  return words ? <span className={controls.hint}>{strings.readAs(words)}</span> : null;
}
