import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { isTransportStep } from '../../src/core/sim/network/transport/steps.ts';
import { figureDrawer } from '../../src/media/illustrator.ts';
import { occasionAt } from '../../src/story/moments/decision-telling.ts';
import { broken, runModule } from '../sandbox/run-code.ts';
import { printed } from '../support/svg.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const MOMENTS = 6;

it.each(labProtocols)('$id takes no step of the transport for its own', async (protocol) => {
  const given = scenarioOf(protocol.gallery[0]?.text ?? '').scenario;
  const network = { ...given.network, transport: 'reliable', loss: 0.1, duplicate: 0.1 } as const;
  const scenario = { ...given, network, duration: Math.min(given.duration, 1_500_000) };
  const run = runToEnd(scenario, protocol);
  const { trace } = run;
  const below = Array.from({ length: trace.length }, (_, id) => id).filter((id) => isTransportStep(trace, id));
  expect(below).not.toEqual([]);
  expect(below.flatMap((id) => protocol.sentence(trace.event(id)) ?? [])).toEqual([]);
  const told = below.flatMap((id) => protocol.tell?.(occasionAt(run, id)) ?? []);
  expect(told).toEqual([]);
  for (const figure of protocol.figures ?? []) {
    if (typeof figure === 'string' || figure.below === 'scene') continue;
    if (figure.scene !== undefined) {
      expect(() => figure.scene(worldAt(run, run.reached), { scenario, trace })).not.toThrow();
      continue;
    }
    const draw = atOnce(figureDrawer(run, figure.below ?? figure.id, { width: 1120, height: 560 }, {}));
    for (let moment = 1; moment <= MOMENTS; moment += 1)
      expect(printed(draw({ at: Math.floor((scenario.duration * moment) / MOMENTS) }))).not.toMatch(/NaN|undefined/);
  }
});

describe.each(['datagram', 'reliable'])('code over %s links', (transport) => {
  const settings = `custom processes=2 duration=1s\nnetwork transport=${transport} loss=30%`;

  it('finds all of its own steps in run.steps, and no others', async () => {
    const run = await runModule(
      `const NAMES = ['segment', 'hold', 'discard', 'deliver', 'ack']
      export default {
        start(state, node) {
          for (const name of NAMES) node.send(node.peers, { type: 'ack' })
          if (node.id === 'S1') node.after(100, 'note')
        },
        on: { ack() {} },
        timers: { note(state, node) { for (const name of NAMES) node.step(name, { peer: 'S2', to: 'S2' }) } },
        atEnd: { 'own steps': (nodes, run) => run.steps.map(({ name }) => name).join() === NAMES.join() },
      }`,
      settings,
    );
    expect(broken(run)).toEqual([]);
  });

  it('has a timer called retransmission that runs out, and that trigger finds', async () => {
    const { trace } = await runModule(
      `export default {
        start(state, node) {
          if (node.id !== 'S1') return
          node.send('S2', { type: 'Hello' })
          node.every(400, 'retransmission')
        },
        on: { Hello() {} },
        timers: { retransmission() {} },
      }`,
      `${settings}\n@1ms trigger S1 timer=retransmission`,
    );
    const timers = Array.from({ length: trace.length }, (_, id) => id).filter((id) => trace.kind(id) === 'timer');
    expect(timers.map((id) => trace.at(id) / 1000)).toEqual([1, 401, 801]);
  });
});
