/** Queries: what they ask a run, and what they say where they make no sense. */

import { describe, expect, it } from 'vitest';
import { holds, resultOf } from '../../../src/core/scenario/query/ask.ts';
import { eventOf } from '../../../src/core/scenario/query/find-events.ts';
import { queryNames } from '../../../src/core/scenario/query/query-names.ts';
import { readEvent } from '../../../src/core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../../src/core/scenario/query/read-query.ts';
import { runText } from '../../support/gallery-run.ts';

const run = runText(`raft processes=3 clients=1 seed=4 duration=3s
@1s C1 write x=1
@1.2s C1 read x
@2s crash S1`);

function isTrue(query: string): boolean {
  const condition = readCondition(query);
  if (!condition.ok) throw new Error(condition.error);
  return holds(run, condition.value);
}

function value(query: string): unknown {
  const read = readValue(query);
  if (!read.ok) throw new Error(read.error);
  return resultOf(run, read.value);
}

describe('a query', () => {
  it.each([
    'step role role=leader before 1s',
    'no step role role=leader term>1 before 1s and all claims hold',
    'claim linearizable holds and not claim linearizable broken',
    'crash on S1 in 2s..2s and no crash on S2,S3',
    'crash after 1.999999s and no crash after 2s and no crash before 2s',
    'count operation = 2 and count operation read = 1 and operation read result=1',
    'count index of step apply on S2 = count different index of step apply on S2',
    'at of last operation - at of first operation = 200ms',
    'difference between 1s and 3s = 2 * 1s',
    'first operation write happened before last step apply or first step append happened before last step apply',
    'first step role role=leader happened before first step commit',
    'receive AppendEntries travel>0s and no receive AppendEntries travel<.lamport travel>10s',
    '(no rule left out or no crash) and not (crash and no crash)',
    'respond read on C1 key=x',
    'max(count crash on S1,S2, count operation) == (3 + 1) / 2 && count crash ≥ 1',
    'no rule changed and not rule up-to-date changed',
  ])('is true: %s', (query) => {
    expect(isTrue(query)).toBe(true);
  });

  it('gives values, and nothing where there is nothing', () => {
    expect(value('sender of cause of first respond write')).toBe(value('process of first step role role=leader'));
    expect(value('link of cause of first respond')).toMatch(/^S\d-C1$/);
    expect(value('term of first step no-such')).toBeUndefined();
    expect(value('constructor of first step role')).toBeUndefined();
  });

  it('finds events from both ends', () => {
    const [first, last] = ['first event', 'last event'].map((query) => {
      const event = readEvent(query);
      return event.ok ? eventOf(run, event.value) : undefined;
    });
    expect(first).toBe(0);
    expect(last).toBe(run.trace.length - 1);
  });

  it.each([
    ['', 'there is no query here, such as: claim linearizable broken'],
    ['claim x', 'claim x is followed by "holds", "upheld" or "broken"'],
    ['count step commit', 'a comparison, such as = or >, is missing at the end'],
    ['(crash', '")" is missing after what is in brackets at the end'],
    ['crash in 2s', '"in" is followed by two times: in 2s..3.5s'],
    ['crash on', 'a process, such as S1, is missing'],
    ['first crash = 2', 'two events are compared by "happened before" or "concurrent with"'],
    ['crash "', 'the quote in "\\"" is never closed'],
    [`${'not '.repeat(90)}crash`, 'a query has at most 80 words'],
  ])('that makes no sense says why: %s', (query, sentence) => {
    expect(readCondition(query)).toEqual({ ok: false, error: sentence });
  });
});

it('grades a lesson by its names as they are written, and tells its author so', () => {
  const query = 'step role role=Leader';
  expect(isTrue(query)).toBe(false);
  expect(readCondition(query, { ...queryNames(run), isExact: true }).mistakes).toMatchObject([
    { message: 'write "leader" instead of "Leader"' },
  ]);
});
