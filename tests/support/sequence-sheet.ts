import { expect } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { readSheet } from '../../src/interop/sequences/sheet/read-sheet.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { catalog } from '../../src/protocols/catalog.ts';
export const mermaid = (...lines: string[]) => ['sequenceDiagram', ...lines].join('\n');

/** A diagram's sheet, run and laid out, after a trip through its text. */
export function sequenceSheet(text: string, choice = {}) {
  const sheet = orThrow(readSheet({ name: 'file', text, ...choice }));
  const scenario = orThrow(parseScenario(sheet.text, catalog));
  const again = orThrow(parseScenario(printText(scenario, catalog('vector')), catalog));
  expect(again).toEqual(scenario);
  const run = runToEnd(again, catalog('vector'));
  return { ...runDiagram(run), ...sheet, run };
}
