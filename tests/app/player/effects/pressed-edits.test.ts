import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type EditPoint, faultOffer } from '../../../../src/app/player/offers/offer.ts';
import { serverRequestOffers } from '../../../../src/app/player/offers/server-request-offers.ts';
import { sideOffers } from '../../../../src/app/player/offers/side-offers.ts';
import { healAllOffers, rareFaultOffers, usualFaultOffers } from '../../../../src/app/player/offers/target-offers.ts';
import { eventsOfKind } from '../../../../src/core/sim/define/work.ts';
import { type Simulation, worldAt } from '../../../../src/core/sim/engine/simulation.ts';
import { withDroppedMessage } from '../../../../src/draw/scene/overlays/editing.ts';
import { sceneAt } from '../../../../src/tell/still-scene.ts';
import { runText } from '../../../support/gallery-run.ts';
import { openPage } from '../../../support/open-page.ts';
import { type Pick, picker } from '../../../support/random-clicks.ts';

async function load() {
  const { session, visit } = await openPage();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  await visit('#/raft/start-up');
  return {
    session,
    ...(await import('../../../../src/app/player/offers/event-offers.ts')),
    ...(await import('../../../../src/app/document/open/open.ts')),
    ...(await import('../../../../src/app/player/offers/take-offer.ts')),
  };
}

let page: Awaited<ReturnType<typeof load>>;
beforeAll(async () => {
  page = await load();
});
afterAll(() => void vi.unstubAllGlobals());

function randomOffer(run: Simulation, point: EditPoint, pick: Pick) {
  const process = pick(point.world.processes);
  const send = pick(eventsOfKind(run.trace.prefix(point.world.events), 'send').slice(-4));
  const groups = [
    [...usualFaultOffers(point, process), ...rareFaultOffers(point, process)],
    serverRequestOffers(point, process.id),
    [...sideOffers(point, process.id), ...healAllOffers(point)],
    [...page.crashOffers(run, send), ...page.likeOffers(run, send, { kind: 'drop' })],
    [faultOffer(point, 'Drop', { kind: 'drop', message: run.trace.address(send), at: run.trace.at(send) })],
  ].map((offers) => offers.filter(({ obstacle }) => obstacle === undefined));
  return pick(pick(groups.filter(({ length }) => length > 0)));
}

it.each(['playing', 'paused', 'presented'])('no pressed edit moves the playhead back in a %s run', (mode) => {
  const { session } = page;
  const { scenario } = runText('raft clients=0 duration=1s\n@300ms partition S1,S2 | S3,S4,S5');
  page.setPresenting(mode === 'presented');
  for (let seed = 0; seed < 15; seed += 1) {
    const pick = picker(seed, mode);
    session.open(scenario, session.getState().simulation.protocol);
    for (const at of [pick([400_000, 523_000]), pick([523_000, 777_000, 1_000_000])]) {
      session.compute(Infinity, Infinity);
      session.pause(at);
      if (mode === 'playing' && at < scenario.duration) session.play();
      const offer = randomOffer(session.getState().simulation, page.editPoint(), pick);
      page.takeOffer(offer);
      expect(session.getState().cursor, `${seed}: ${offer.label}`).toBeGreaterThanOrEqual(at);
    }
  }
});

it('a message that was dropped late in its flight is drawn as lost', () => {
  const run = runText('raft duration=1s\n@0s drop S1-S2.1\n@10ms trigger S1 timer=electionTimeout');
  const input = { ...sceneAt(run, worldAt(run, 100_000)), focus: [] };
  expect(withDroppedMessage(input, 0).focus).toMatchObject([{ from: 'S1', to: 'S2', fate: 'lost' }]);
});
