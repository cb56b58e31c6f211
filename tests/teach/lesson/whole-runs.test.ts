/** While a lesson is written its steps can be moved: each has its whole run, and the file says only what is new. */

import { describe, expect, it } from 'vitest';
import { eventOf } from '../../../src/core/scenario/query/find-events.ts';
import { readEvent } from '../../../src/core/scenario/query/read-events.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { queryFor } from '../../../src/story/staging/name-event.ts';
import type { Lesson } from '../../../src/teach/lesson/lesson.ts';
import { ourLessons } from '../../../src/teach/lesson/our-lessons.ts';
import { withShortRuns, withWholeRuns } from '../../../src/teach/lesson/whole-runs.ts';
import { findText as gallery, runText } from '../../support/gallery-run.ts';

function pathOf(text: string): string | undefined {
  const protocol = /^[\w-]+/.exec(text)?.[0] ?? '';
  const run = catalog(protocol)?.gallery.find((one) => one.text === text);
  return run && `${protocol}/${run.path}`;
}

function whole(lesson: Lesson): Lesson {
  const read = withWholeRuns(lesson, gallery);
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

describe('a lesson with whole runs', () => {
  it.each(ourLessons)('comes back from the file: $name', ({ lesson }) => {
    const draft = whole(lesson);
    expect(whole(withShortRuns(draft, pathOf))).toEqual(draft);
  });

  it('keeps the run of a step that is moved to the front', () => {
    const draft = whole({
      ...{ title: 'A', source: '', level: 'first steps' },
      steps: [
        { text: '', look: {}, run: { kind: 'text', text: 'raft seed=1\n@1s crash S1\n@2s crash S2' } },
        { text: '', look: {}, run: { kind: 'edit', lines: ['- @1s crash S1', '+ @3s crash S1'] } },
      ],
    });
    const [first, second] = draft.steps;
    if (first === undefined || second === undefined) throw new Error('two steps');
    const file = withShortRuns({ ...draft, steps: [second, first] }, pathOf);
    expect(file.steps.map(({ run }) => run?.kind)).toEqual(['text', 'edit']);
    expect(whole(file).steps).toEqual([second, first]);
  });
});

it('a query finds the event again that it was made of', () => {
  const run = runText('raft processes=3 clients=1 seed=4 duration=1.2s\n@1s C1 write x=1\n@1.1s crash S1');
  for (let event = 0; event < run.trace.length; event += 7) {
    const query = readEvent(queryFor(run, event));
    expect(query.ok && eventOf(run, query.value), queryFor(run, event)).toBe(event);
  }
});
