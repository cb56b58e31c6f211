import { describe, expect, it } from 'vitest';
import { crashLeader, loadFrontRun } from '../../../../src/app/pages/front/front-run.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { encodeLink } from '../../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { runToEnd, worldAt } from '../../../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../../../src/core/sim/trace-json.ts';
import { raft } from '../../../../src/protocols/raft/index.ts';
import { currentChapter } from '../../../../src/store/chapter.ts';
import { createSession } from '../../../../src/store/session.ts';
import { readChapter } from '../../../../src/story/moments/moments.ts';

const { scenario, protocol } = await loadFrontRun();

describe('Crash the leader', () => {
  it.each([0, 170, 450, 3000])('pressed every %i ms crashes a leader and tells of the next', (ms) => {
    const session = createSession(scenario, protocol, () => 0);
    for (let press = 1; press <= 12; press += 1) {
      session.seek(session.getState().cursor + ms * 1000);
      const pressedAt = session.getState().cursor;
      expect(crashLeader(session)).toBe(true);
      const { simulation, cursor } = session.getState();
      const leadersAt = (at: number) =>
        worldAt(simulation, at).processes.filter(
          ({ status, snapshot }) => status === 'up' && snapshot.value === 'leader',
        );
      if (leadersAt(pressedAt - 1).length > 0 && ms > 0) expect(cursor - pressedAt).toBeLessThanOrEqual(1000);
      const titles = currentChapter(session.getState()).moments.map(({ title }) => title);
      expect(titles[0]).toBe(`${leadersAt(cursor - 1)[0].id} crashes`);
      expect(titles.join()).toContain('is leader');
      expect(simulation.scenario.faults).toHaveLength(press);
    }
    const { simulation } = session.getState();
    const linked = decodeLink(encodeLink(simulation.scenario, protocol), () => raft);
    // The workbench has the whole protocol, and must show and tell the same run.
    const whole = runToEnd(linked.value.scenario, raft);
    expect(traceHash(whole.trace)).toBe(traceHash(simulation.trace));
    const texts = (run) => atOnce(readChapter(run, { from: 0, to: run.reached })).moments.map(({ text }) => text);
    expect(texts(runToEnd(linked.value.scenario, protocol))).toEqual(texts(whole));
  });

  it('changes nothing when no majority is left', () => {
    const faults = ['S1', 'S2', 'S3'].map((process) => ({ kind: 'crash', process, at: 0 }) as const);
    const session = createSession({ ...scenario, faults }, protocol);
    expect(crashLeader(session)).toBe(false);
    expect(session.getState().past).toEqual([]);
  });
});
