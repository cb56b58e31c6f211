/** Resolves the names that a lesson uses for a process or a link that the student should click. */
import type { ProcessId } from '../../core/model/scenario.ts';
import { KEYWORDS } from '../../core/scenario/query/query-words.ts';
import { displayName } from '../../core/sim/display-name.ts';
import { respelled } from '../../core/sim/selection/read-names.ts';
import { type NamedRun, nameOf } from '../../story/names.ts';

/** Distinguishes a name, such as `Database 2`, from a query, such as `process of first crash`. */
export function isName(answer: string): boolean {
  const words = answer.toLowerCase().trim().split(/\s+/);
  return words.length === 1 || !words.some((word) => KEYWORDS.has(word));
}

/**
 * What `name` refers to: a process id, or a link such as `S1-C1` with its ends in lane order. Undefined if nothing in
 * the run has that name.
 */
export function pressNamed(pick: 'process' | 'link', name: string, run: NamedRun): string | undefined {
  const text = name.trim().replace(/^"(.*)"$/, '$1');
  if (pick === 'process') return processNamed(text, run);
  for (const { index } of text.matchAll(/[-–→]/g)) {
    const ends = [text.slice(0, index), text.slice(index + 1)].map((end) => processNamed(end.trim(), run));
    const known = lanesOf(run).filter((id) => ends.includes(id));
    if (known.length === 2) return known.join('-');
  }
  return undefined;
}

/** A result of `pressNamed` in the names of the picture. */
export function shownPress(press: string, run: NamedRun): string {
  return press
    .split('-')
    .map((id) => nameOf(run, id))
    .join('–');
}

/** Ids are tried first, because one process's name may be another's id. English names work in every language. */
function processNamed(name: string, run: NamedRun): ProcessId | undefined {
  const { protocol, scenario } = run;
  const ids = lanesOf(run);
  const spellings = [
    ids,
    ids.map((id) => nameOf(run, id)),
    ids.map((id) => displayName(protocol, scenario, id)),
    ids.map((id) => displayName({ names: protocol.englishNames ?? {} }, scenario, id)),
  ];
  for (const names of spellings) {
    const known = respelled(name, names);
    if (known !== undefined) return ids[names.indexOf(known)];
  }
  return undefined;
}

function lanesOf({ scenario }: NamedRun): readonly ProcessId[] {
  return [...scenario.processes, ...scenario.clients];
}
