/** A shorter name, such as `A`, may be an ordinary word in small letters. */
const SHORTEST_WORD = 4;

/** Parts a text at the names of processes, which get the odd places. `the coordinator` names `Coordinator`. */
export function splitAtNames(text: string, names: readonly string[]): readonly string[] {
  const spellings = names.flatMap((name) => (name.length < SHORTEST_WORD ? [name] : [name, name.toLowerCase()]));
  const patterns = spellings
    .filter((name) => name !== '')
    .sort((a, b) => b.length - a.length)
    .map(RegExp.escape);
  return patterns.length === 0 ? [text] : text.split(new RegExp(`(?<!\\w)(${patterns.join('|')})(?!\\w)`));
}
