/**
 * After any sequence of faults, requests and Undos, a run that the user paused is still paused, at the time that they
 * chose or at that of an undone press. A press takes at most a microsecond, so that it follows the events of its instant.
 */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { picker } from '../support/random-clicks.ts';
import { loadPresses } from '../support/random-presses.ts';
import { runCount } from '../support/run-count.ts';

const PRESSES = 30;
const TOPICS = ['raft', 'chain', 'quorum', 'lease', 'two-phase-commit', 'kafka'];
const KINDS = ['fault', 'rareFault', 'cut', 'drawn', 'heal', 'restart', 'action', 'action', 'request', 'undo', 'undo'];

let page: Awaited<ReturnType<typeof loadPresses>>;
beforeAll(async () => {
  page = await loadPresses();
  page.session.surround({ ...page.session.getState(), allowsMotion: true });
});
afterAll(() => void vi.unstubAllGlobals());

/** The page goes on as it does between two presses. */
function wait(frames: number): void {
  for (let frame = 0; frame < frames; frame += 1) {
    while (page.player.needsComputing()) page.player.compute(50);
    if (page.player.isPlaying()) page.player.move(100);
  }
}

const PAUSES = {
  'plays and pauses': ({ session }, pick) => {
    session.play();
    wait(pick([3, 15, 40]));
    session.pause();
  },
  steps: ({ session, run }, pick) => {
    const { trace } = run();
    const next = Math.min(trace.countAt(session.getState().cursor) + pick([1, 5, 30]), trace.length - 1);
    session.step({ at: Math.max(trace.at(next), Math.ceil(session.getState().cursor) + 1) });
    while (session.getState().playing) wait(1);
  },
  'drags the playhead': ({ session, run }, pick) => session.seek(pick([0, 0.3, 0.6, 1]) * run().scenario.duration),
};

it.each(TOPICS)('%s: a pause lasts, and Undo returns to the press', (topic) => {
  const { session } = page;
  const counts = { presses: 0, returns: 0 };
  for (let round = 0; round < runCount(2); round += 1) {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), `${topic}/${round}`);
    page.open(topic);
    const story: string[] = [];
    const pressedAt: number[] = [];
    for (let made = 0; made < PRESSES; made += 1) {
      if (made % 4 === 0) {
        const [way, pause] = pick(Object.entries(PAUSES));
        story.push(way);
        pause(page, pick);
      }
      const { cursor: chosen, past } = session.getState();
      const kind = pick(KINDS);
      page.presses[kind](pick);
      wait(15);
      const { cursor, playing, past: steps } = session.getState();
      story.push(`${kind} at ${chosen}: ${steps.at(-1)?.label}`);
      expect(playing, story.join('\n')).toBe(false);
      if (steps.length < past.length) {
        const at = pressedAt.pop();
        counts.returns += Number(Math.abs(at - chosen) > 1000);
        expect(cursor, story.join('\n')).toBe(at);
        continue;
      }
      if (steps.length > past.length) counts.presses += pressedAt.push(chosen) && 1;
      expect(cursor - chosen, story.join('\n')).toBeGreaterThanOrEqual(0);
      expect(cursor - chosen, story.join('\n')).toBeLessThanOrEqual(1);
    }
  }
  expect(counts.presses).toBeGreaterThan(10);
  expect(counts.returns).toBeGreaterThan(0);
});
