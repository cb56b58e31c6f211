import { keptIn } from '../../../core/base/memoize.ts';

export function memoized<Value>(compute: (id: number) => Value): (id: number) => Value {
  const known = new Map<number, Value>();
  return (id) => keptIn(known, id, compute);
}
