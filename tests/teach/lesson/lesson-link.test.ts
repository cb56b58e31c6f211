/** A link that holds a whole lesson opens for good: this one was published, and may never mean anything else. */
import { expect, it } from 'vitest';
import { findLesson, packedName } from '../../../src/app/tools/lessons/find-lesson.ts';

const PUBLISHED =
  'v1/bU67CsJAEOz3K6YWIkklHgT9ALsU1kuyIcHzNu5e1M_3FLGyGWYG5hHFXVPAeVJE4cGR5JkPFOUuMWCczTM8y-JEVVWRrSkQYDwWW2Rod0UdG0dv7BO6hjgH7Ov6WgIn1Qs4Y9M1my3RbRXP87-1xcqNgMW0L4Q4-UPsp6EjIn9_wDTKB9p3gxi9AA';

const TEXT = `lesson: Who leads next?
level: first steps

---
run:
  raft seed=7
  @1s crash S1
at: 900ms

Look at *S1*.

question: Who leads next?
press: process
answer: process of last step role role=leader
`;

it('a lesson in a link is the lesson that was shared', async () => {
  const found = await findLesson(PUBLISHED);
  expect(found).toMatchObject({
    ok: true,
    value: {
      name: PUBLISHED,
      lesson: { title: 'Who leads next?', steps: [{ look: { at: 900_000 }, question: { pick: 'process' } }] },
    },
  });
  expect(await packedName(TEXT)).toBe(PUBLISHED);
});

it('a damaged one says so', async () => {
  expect(await findLesson('v1/!!')).toEqual({ ok: false, error: 'the link to this lesson is damaged' });
  expect(await findLesson(await packedName('lesson: A\n'))).toMatchObject({
    ok: false,
    error: 'the lesson has an error: line 1: there is no step: a line --- begins one',
  });
});

it('one beyond the limit is refused, and does not open cut', async () => {
  const long = TEXT + `\n---\n${'word '.repeat(1_000)}\n`.repeat(20);
  expect(await findLesson(await packedName(long))).toEqual({
    ok: false,
    error: expect.stringContaining('longer than the 64 KiB'),
  });
});

it('one of a newer version says so', async () => {
  expect(await findLesson('v2/abc')).toEqual({ ok: false, error: expect.stringContaining('newer Lightcone') });
});
