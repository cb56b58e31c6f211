const SOURCE = Symbol('source of lazy fields');

interface Holder<Source> {
  readonly [SOURCE]: { readonly source: Source; readonly known: unknown[] };
}

/**
 * Returns a function that adds fields to a new object in place. Each is computed from `source` when it is first read.
 * The getters are shared: with getters of its own, as in a literal, an object is slow to make and to read in V8, and
 * keeps all that they refer to until a full garbage collection.
 */
export function lazyFields<Source, Fields>(
  makers: { readonly [Name in keyof Fields]: (source: Source) => Fields[Name] },
) {
  const getters = Object.entries<(source: Source) => unknown>(makers).map(([name, make], index) => ({
    name,
    enumerable: true,
    get(this: Holder<Source>) {
      const { source, known } = this[SOURCE];
      known[index] ??= make(source);
      return known[index];
    },
  }));
  return <Target extends object>(source: Source, target: Target) => {
    Object.defineProperty(target, SOURCE, { value: { source, known: [] } });
    for (const getter of getters) Object.defineProperty(target, getter.name, getter);
    return target as Target & Readonly<Fields>; // defined just above
  };
}
