/** After any sequence of presses, each line that the user made still has its time and its processes, or the page has named the change. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { timeText } from '../../src/core/base/words.ts';
import { picker } from '../support/random-clicks.ts';
import { loadPresses } from '../support/random-presses.ts';
import { runCount } from '../support/run-count.ts';

const PRESSES = 24;
const TOPICS = ['raft', 'chain', 'quorum', 'lease', 'two-phase-commit'];

let page: Awaited<ReturnType<typeof loadPresses>>;
beforeAll(async () => {
  page = await loadPresses();
});
afterAll(() => void vi.unstubAllGlobals());

/** What the user sees of a line, with its times as the page shows them. Processes that `cast` lacks have been added since, and do not count. */
function seen(line, cast: string[]) {
  const { kind = line.op, at = line.when.at, until, process, client, via, from, to, groups, message } = line;
  const sides = groups?.map((group) => group.filter((id) => cast.includes(id)).sort());
  const [shownAt, shownUntil] = [at, until].map((time) => time && timeText(time));
  return {
    begin: JSON.stringify({ kind, shownAt, process, client, via, from, to, sides, message }),
    until: shownUntil,
  };
}

const linesOf = ({ faults, workload }) => [...faults, ...workload.filter(({ when }) => 'at' in when)];

it.each(TOPICS)('%s: no press changes another line silently', (topic) => {
  const kinds = new Set<string>();
  for (let round = 0; round < runCount(2); round += 1) {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), `${topic}/${round}`);
    page.open(topic);
    const story: string[] = [];
    for (const press of page.shuffled(pick, PRESSES)) {
      const before = page.run();
      const own = linesOf(before.scenario).filter((line) => page.isOwn(line) && page.hasBegun(line));
      const { moves = [], ends = false, adds } = page.press(press, pick) ?? {};
      story.push(`${press}: ${page.session.getState().past.at(-1)?.label}`);
      if (page.run().scenario !== before.scenario) kinds.add(press);
      if (press === 'undo') continue;
      const cast = [...before.scenario.processes, ...before.scenario.clients];
      const after = linesOf(page.run().scenario).map((line) => seen(line, cast));
      const named = page.named();
      const isKept = (line) => {
        const { begin, until } = seen(line, cast);
        return after.some((one) => one.begin === begin && (ends || one.until === until));
      };
      // A fault that is ended at the instant of its start is taken back.
      const isMeant = (line) => moves.includes(line) || (ends && line.at === page.pressedAt());
      const silent = own.filter((line) => !isKept(line) && !isMeant(line) && !named(line));
      expect(silent.map(page.print), story.join('\n')).toEqual([]);
      if (adds) expect(page.run().scenario.faults.map(page.print), story.join('\n')).toContain(page.print(adds));
    }
  }
  expect(kinds.size).toBeGreaterThanOrEqual(9);
});
