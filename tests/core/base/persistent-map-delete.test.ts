import { expect, it } from 'vitest';
import { PersistentMap } from '../../../src/core/base/persistent-map.ts';

it('deletes keys one by one, and leaves older versions alone', () => {
  const keys = Array.from({ length: 200 }, (_, index) => String(index));
  const full = keys.reduce((map, key) => map.set(key, key), PersistentMap.empty<string>());
  let map = full;
  for (const [index, key] of keys.entries()) {
    map = map.delete(key).delete('absent');
    expect(map.entries().map(([, value]) => value)).toEqual(keys.slice(index + 1).sort());
    expect([map.size, map.get(key), full.get(key)]).toEqual([199 - index, undefined, key]);
  }
});
