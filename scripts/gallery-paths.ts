import { protocols } from '../src/protocols/catalog.ts';

/** The gallery runs that the names select, as `protocol/path`. A name is a protocol or a run; none selects all. */
export function galleryPaths(names: readonly string[]): readonly string[] {
  return protocols.flatMap(({ id, gallery }) =>
    gallery
      .map(({ path }) => `${id}/${path}`)
      .filter((path) => names.length === 0 || names.includes(id) || names.includes(path)),
  );
}
