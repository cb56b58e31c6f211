/** Keys, values and stored fields may be called like what every object has: `constructor` is a key as good as `x`. */

import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { loadFigure } from '../../src/app/player/picture/load-figure.tsx';
import { parseJson } from '../../src/core/scenario/json/from-json.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { INHERITED } from '../support/mutate.ts';
import { protocols } from '../support/tested-protocols.ts';
import { whole } from './run.ts';

/** What objects inherit is a function, by whatever name; but for one, which is an object and can be set. */
const DRAWN: readonly string[] = ['constructor', '__proto__'];
/** So many that some servers have a key and others have not. */
const MOMENTS = 24;

/** Every operation of the protocol on the key, twice. */
function scenarioWith(protocol: ProtocolDefinition, key: string) {
  const workload = [...protocol.operations, ...protocol.operations].map((op, index) => {
    const values = op === 'read' ? {} : op === 'cas' ? { value: key, expected: key } : { value: key };
    return { at: 300 + index * 100, client: 'C1', op, key, ...values };
  });
  const parsed = parseJson({ version: 1, protocol: protocol.id, clients: 1, duration: 1_500, workload }, catalog);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}

/** What clients are told, with the key called `x` throughout; everything else that a page says of the run is asked for. */
function answers(simulation: Simulation, key: string): string {
  const { trace, protocol } = simulation;
  for (let id = 0; id < trace.length; id += 1) {
    const event = trace.event(id);
    protocol.sentence(event);
    if (event.kind === 'send') protocol.caption(event.type, event.payload);
  }
  for (const { snapshot } of worldAt(simulation, simulation.reached).processes) protocol.describe(snapshot);
  const told = trace.operations.map(({ op, value, result, status }) => ({ op, value, result, status }));
  return JSON.stringify([told, simulation.verdicts.map(({ claim, holds }) => [claim, holds])]).replaceAll(key, 'x');
}

describe.each(protocols.filter(({ operations }) => operations.length > 0))('$id', (protocol) => {
  const usual = answers(whole(scenarioWith(protocol, 'qqq'), protocol), 'qqq');

  it.each(INHERITED)('treats the key %s as any other', async (key) => {
    const simulation = whole(scenarioWith(protocol, key), protocol);
    expect(answers(simulation, key)).toBe(usual);
    if (DRAWN.includes(key)) await drawFigures(simulation);
    expect(printText(scenarioWith(protocol, key), protocol)).toContain(key);
  });
});

/** The protocol's own figures while the run goes on; one that throws fails the test. */
async function drawFigures(simulation: Simulation): Promise<void> {
  const { trace, scenario, protocol } = simulation;
  const props = {
    trace,
    scenario,
    protocol,
    selection: undefined,
    onSelect: () => {},
    onOpen: () => {},
    onSeek: () => {},
  };
  if (protocol.scene !== undefined)
    expect(figureSvg(simulation, simulation.reached)).not.toMatch(/NaN|undefined|native code/);
  for (const figure of protocol.figures ?? []) {
    if (figure === 'scene' || (typeof figure !== 'string' && figure.below === 'scene')) continue; // no drawing of a protocol
    if (typeof figure !== 'string' && figure.scene !== undefined) {
      expect(figureSvg(simulation, simulation.reached, { figure: figure.id })).not.toMatch(/NaN|undefined|native code/);
      continue;
    }
    const Figure = await loadFigure(protocol.id, typeof figure === 'string' ? figure : (figure.below ?? figure.id));
    for (let moment = 1; moment <= MOMENTS; moment += 1) {
      const at = trace.at(Math.floor(((trace.length - 1) * moment) / MOMENTS));
      renderToStaticMarkup(<Figure {...props} world={worldAt(simulation, at)} />);
    }
  }
}
