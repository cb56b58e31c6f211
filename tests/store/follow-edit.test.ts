import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { addFault, setTitle } from '../../src/store/edits.ts';
import { extendRunAfterEdit } from '../../src/store/playback.ts';
import { createSession, NO_SURROUNDINGS } from '../../src/store/session/session.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { steps } from '../support/run-queries.ts';

const START = galleryRun('raft/start-up');
const END = START.scenario.duration;
const crashAt = (at, process = 'S4') => addFault({ kind: 'crash', process, at });

function edit(change, session = createSession(START.scenario, START.protocol), isTask = false) {
  session.surround({ ...NO_SURROUNDINGS, hasTask: isTask });
  session.edit(change, 'edit');
  session.compute(Infinity, Infinity);
  atOnce(extendRunAfterEdit(session));
  return { session, run: session.getState().simulation };
}

describe('after an edit at the end', () => {
  it('a new leader is elected, the writes go on, and the past stays', () => {
    const { run } = edit(crashAt(END));
    expect(steps(run, 'role', END).map(({ detail }) => detail.role)).toContain('leader');
    expect(run.trace.operations.filter(({ invoke }) => invoke <= END)).toEqual(START.trace.operations);
    expect(run.trace.operations.length).toBeGreaterThan(START.trace.operations.length);
    expect(outcomeOf(run).result).toBe('fine');
    expect(traceHash(runText(printText(run.scenario, run.protocol)))).toBe(traceHash(run));
  });

  it('one undo takes the time back too, and redo brings it again', () => {
    const { session, run } = edit(crashAt(END));
    session.undo();
    expect(session.getState().simulation.scenario).toBe(START.scenario);
    session.redo();
    expect(session.getState().simulation.scenario).toBe(run.scenario);
  });

  it('a second such edit does not double the work', () => {
    const first = edit(crashAt(END));
    const { run } = edit(crashAt(first.run.reached, 'S1'), first.session);
    const later = run.scenario.workload.filter(({ when }) => when.until > first.run.reached);
    expect(later).toHaveLength(1);
  });

  it('a task gets time, but no more work', () => {
    const { scenario } = edit(crashAt(END), undefined, true).run;
    expect(scenario.duration).toBeGreaterThan(END);
    expect(scenario.workload).toEqual(START.scenario.workload);
  });
});

it.each([crashAt(2e6), setTitle('Mine')])('an edit whose consequences fit leaves the duration alone: %#', (change) => {
  expect(edit(change).run.scenario.duration).toBe(END);
});
