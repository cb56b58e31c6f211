/** What has become of each message of a link. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { deliveries } from '../../src/protocols/common/deliveries.ts';
import { itemsInView } from '../../src/protocols/links/figures/scene.ts';
import { scenarioOf } from '../laws/run.ts';
import { galleryRun } from '../support/gallery-run.ts';

function fatesIn(path: string, from = 'S1') {
  return deliveries(galleryRun(`links/${path}`).trace, from, 'S2', Infinity).map(({ fate }) => fate);
}

it('datagrams are lost and doubled, and never wait for their turn', () => {
  expect(new Set(fatesIn('fair-loss'))).toEqual(new Set(['lost', 'doubled', 'delivered']));
});

it('a reliable stream delivers everything but the newest', () => {
  expect(new Set(fatesIn('reliable').slice(0, 80))).toEqual(new Set(['delivered']));
});

it('what comes early is held as long as something before it is missing', () => {
  const fates = fatesIn('no-retransmission');
  const rest = fates.slice(fates.indexOf('missing'));
  expect(rest).toContain('held');
  expect(rest).not.toContain('delivered');
});

it('the forger is refused, and duplicates are told', () => {
  expect(fatesIn('forger-refused', 'S3')).toContain('refused');
  expect(fatesIn('no-de-duplication')).toContain('doubled');
});

it('an item that another one overtakes is late, and only where links promise no order', () => {
  const fatesWith = (transport: string) => {
    const { scenario, protocol } = scenarioOf(
      `links seed=3 duration=400ms\nnetwork delay=2..60ms transport=${transport}\nset interval=5ms`,
    );
    return deliveries(runToEnd(scenario, protocol).trace, 'S1', 'S2', Infinity).map(({ fate }) => fate);
  };
  expect(fatesWith('datagram')).toContain('late');
  expect(fatesWith('reliable')).not.toContain('late');
});

it('the scene follows a restarted receiver, which has lost the items that it held', () => {
  const { trace } = galleryRun('links/crash-and-incarnation');
  expect(itemsInView(trace.prefix(trace.countAt(1_673_919))).slice(2, 4)).toMatchObject([
    { number: 9, fate: 'delivered', isResent: true },
    { number: 10, fate: 'missing' },
  ]);
});
