import { describe, expect, it } from 'vitest';
import type { Json } from '../../../src/core/model/scenario.ts';
import { deduplicate } from '../../../src/core/model/trace/payload.ts';

describe('what is said again', () => {
  const entry = { term: 1 };
  const last = { term: 1, entries: [entry] };
  const saidAfter = (first: Json, next: Json) =>
    deduplicate(new Map([['AppendEntries', first]]), 'AppendEntries', next);

  it('is kept once where it is the same, whoever says it', () => {
    const said = new Map<string, Json>();
    expect(deduplicate(said, 'AppendEntries', last)).toBe(last);
    expect(deduplicate(said, 'AppendEntries', { term: 1, entries: [entry] })).toBe(last);
    expect(deduplicate(said, 'RequestVote', { term: 1, entries: [entry] })).not.toBe(last);
  });
  it('is told apart where code could', () => {
    expect(saidAfter({ at: 0 }, { at: -0 })).toEqual({ at: -0 });
  });
  it.each([
    ['another value', { term: 2, entries: [entry] }],
    ['another entry', { term: 1, entries: [{ term: 1 }] }],
    ['more entries', { term: 1, entries: [entry, entry] }],
    ['fewer fields', { term: 1 }],
    ['more fields', { term: 1, entries: [entry], commit: 0 }],
    ['another order, which is printed', { entries: [entry], term: 1 }],
    ['a list', [1]],
    ['nothing', null],
  ])('is its own with %s', (_, said) => {
    expect(saidAfter(last, said)).toBe(said);
  });
});
