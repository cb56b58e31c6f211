/** What is done at the playhead has happened at the playhead, and undoes nothing that was seen. */
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/core/model/scenario.ts';
import { advance, amend, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { editMoment } from '../../src/store/edit-moment.ts';
import { addFault } from '../../src/store/edits.ts';
import { scenarioOf, whole } from '../laws/run.ts';

const { scenario, protocol } = scenarioOf('raft seed=42 duration=1500ms');
const run = whole(scenario, protocol);
const crash = (at: number): Fault => ({ kind: 'crash', process: 'S1', at });

describe('a fault at the playhead', () => {
  it('comes after every event that was seen, wherever the playhead stands', () => {
    for (let event = 0; event < run.trace.length; event += 61) {
      const cursor = run.trace.at(event) + (event % 3) / 3;
      const at = editMoment(run, cursor);
      const edited = advance(amend(run, addFault(crash(at))(scenario)), scenario.duration);
      const seen = run.trace.countAt(cursor);
      expect(edited.trace.at(seen - 1)).toBe(run.trace.at(seen - 1));
      expect(edited.trace.kind(seen - 1)).toBe(run.trace.kind(seen - 1));
      expect(worldAt(edited, at).processes.find(({ id }) => id === 'S1')?.status).toBe('crashed');
    }
  });

  it('stands on a whole millisecond where nothing comes between', () => {
    const quiet = run.trace.at(0) + 1_234;
    expect(editMoment(run, quiet) % 1000).toBe(0);
  });

  it('stands beside what was done at the same instant', () => {
    const at = editMoment(run, 700_000.4);
    const edited = advance(amend(run, addFault(crash(at))(scenario)), scenario.duration);
    expect(editMoment(edited, at)).toBe(at);
  });

  it('comes after the send of a message that was dropped at the same instant', () => {
    const dropped = scenarioOf('raft duration=1s\n@500ms C1 write x\n@500ms drop C1-S1.1');
    expect(editMoment(whole(dropped.scenario, protocol), 500_000)).toBeGreaterThan(500_000);
  });

  it('never lies beyond the end of the run', () => {
    expect(editMoment(run, scenario.duration)).toBe(scenario.duration);
  });
});
