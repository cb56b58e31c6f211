/** The comparison of `npm run stills -- --changed`. */

export interface Picture {
  readonly name: string;
  /** Its name with all options that it depends on. */
  readonly key: string;
  readonly svg: string;
}

/** `saved` has the SVG text for each key. */
export function changedPictures(
  saved: ReadonlyMap<string, string>,
  pictures: readonly Picture[],
): { readonly report: readonly string[]; readonly beforeAndAfter: readonly Picture[] } {
  const known = pictures.filter(({ key }) => saved.has(key));
  const changed = known.filter(({ key, svg }) => saved.get(key) !== svg);
  const report = [...changed.map(({ key }) => key), `${changed.length} of ${known.length} saved pictures changed.`];
  const unsaved = pictures.length - known.length;
  if (unsaved > 0)
    report.push(`${unsaved} pictures were not saved. Run the same command with --save before your change.`);
  const beforeAndAfter = changed.flatMap(({ name, key, svg }) => [
    { name: `before: ${name}`, key, svg: saved.get(key) ?? '' },
    { name: `after: ${name}`, key, svg },
  ]);
  return { report, beforeAndAfter };
}
