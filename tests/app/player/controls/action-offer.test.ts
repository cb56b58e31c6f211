import { describe, expect, it } from 'vitest';
import { loadFrontRun } from '../../../../src/app/pages/front/front-run.ts';
import { actionOffer } from '../../../../src/app/player/controls/action-offer.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { encodeLink } from '../../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { parseText } from '../../../../src/core/scenario/text/text.ts';
import { runToEnd, worldAt } from '../../../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../../../src/core/sim/trace-json.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';
import { editMoment } from '../../../../src/store/edit-moment.ts';
import { runAfterEdit } from '../../../../src/store/follow-edit.ts';
import { readChapter } from '../../../../src/story/moments/moments.ts';

const CRASH = { fault: 'crash leader', title: '' };

function runOf(text: string) {
  const scenario = parseText(text, catalog).value;
  return runToEnd(scenario, catalog(scenario.protocol));
}

function press(run, action, cursor: number, selected = undefined) {
  const { protocol, scenario } = run;
  const point = { protocol, scenario, trace: run.trace, world: worldAt(run, cursor), at: editMoment(run, cursor) };
  const offer = actionOffer(run, point, action, selected);
  if (!offer.ok) return { reason: offer.error };
  const edited = runToEnd(offer.value.edit(scenario), protocol);
  return { at: offer.value.at, run: atOnce(runAfterEdit(edited, scenario)) };
}

describe('Crash the leader, on the front page', () => {
  it.each([0, 170, 450, 3000])(
    'pressed every %i ms crashes three leaders, and then says that none is left',
    async (ms) => {
      const { scenario, protocol } = await loadFrontRun();
      let run = runToEnd(scenario, protocol);
      let at = 0;
      const crashed = [];
      for (let count = 1; count <= 3; count += 1) {
        ({ run, at } = press(run, CRASH, Math.min(at + ms * 1000, run.reached)));
        const { process, until } = run.scenario.faults.at(-1);
        expect(worldAt(run, at - 1).processes.find(({ id }) => id === process).snapshot.value).toBe('leader');
        expect(until).toBeUndefined();
        crashed.push(`${process} crashes`);
      }
      const { moments } = atOnce(readChapter(run, { from: 0, to: run.reached }));
      expect(moments.map(({ title }) => title)).toEqual(expect.arrayContaining(crashed));
      expect(press(run, CRASH, at)).toEqual({ reason: 'No process is “leader” from now on.' });
      const linked = decodeLink(encodeLink(run.scenario, protocol), catalog).value.scenario;
      expect(traceHash(runToEnd(linked, protocol).trace)).toBe(traceHash(run.trace));
    },
  );
});

describe('a fault on a kind of message', () => {
  const run = runOf('two-phase-commit duration=1s\nnetwork delay=20ms\n@50ms C1 write x=1\n@500ms C1 write x=2');
  const LOSE = { fault: 'drop first Vote', title: '' };

  it('hits the next one', () => expect(press(run, LOSE, 300_000).at).toBe(540_000));

  it('goes back to the first after the last, and only once', () => {
    const first = press(run, LOSE, 900_000);
    expect(first.at).toBe(90_000);
    expect(press(first.run, LOSE, first.run.reached)).toEqual({ reason: 'This run has that fault already.' });
  });

  it('skips a message that the run loses already', () => {
    const lossy = runOf(
      'rpc duration=1s\nnetwork delay=10ms\nset work=20ms\n@100ms C1 append rent=7\n@0s drop S1-C1.1',
    );
    // The first reply is sent at 130 ms, and the reply to the retry at 260 ms.
    expect(press(lossy, { fault: 'drop first Reply', title: '' }, 0).at).toBeGreaterThan(250_000);
  });

  it('goes back to the middle of a stream', () => {
    const busy = runOf('two-phase-commit duration=2s\nnetwork delay=20ms\n@50ms..850ms every=200ms C1 write x');
    expect(press(busy, LOSE, busy.reached - 1).at).toBe(490_000);
  });

  it('says so if there is none', () =>
    expect(press(runOf('two-phase-commit duration=1s'), LOSE, 0)).toEqual({
      reason: 'This run sends no such message.',
    }));
});

describe('a request', () => {
  const run = runOf('raft seed=42 clients=1 duration=2s\n@500ms C1 write x=1');
  const added = (cursor: number, selected = undefined) =>
    press(run, { request: 'read' }, cursor, selected).run.scenario.workload.at(-1);

  it('is sent by an idle client', () => expect(added(1_000_000)).toMatchObject({ client: 'C1', op: 'read', key: 'x' }));
  it('gets a new client while the others wait for answers', () => expect(added(501_000).client).toBe('C2'));
  it('goes to the selected server', () => expect(added(1_000_000, 'S2').via).toBe('S2'));
});
