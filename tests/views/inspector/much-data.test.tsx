/** What a page could not lay out in time is shown in part, and says so. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { abridged } from '../../../src/core/base/words.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { eventSentence, wholeSentence } from '../../../src/views/inspector/event-sentence.ts';
import { StatePanel } from '../../../src/views/inspector/state-panel.tsx';
import { runText } from '../../support/gallery-run.ts';

it('a long text keeps its beginning and its end, and no half of a character', () => {
  expect(abridged('abcdef', 6)).toBe('abcdef');
  expect(abridged('abcdefg', 6)).toBe('abc…efg');
  expect(abridged('ab😀cd😀ef', 6)).toBe('ab…ef');
});

describe('a store with 300 keys', () => {
  const rows = Array.from({ length: 300 }, (_, row) => `@${row * 20}ms C1 write key${row}`);
  const run = runText(['lww duration=10s', ...rows].join('\n'));
  const { trace, protocol, scenario } = run;

  it('has its first facts listed and the others counted', () => {
    const world = worldAt(run, scenario.duration);
    const html = renderToStaticMarkup(
      <StatePanel {...{ world, protocol, scenario }} selection={undefined} onSelect={() => {}} />,
    );
    expect(html.match(/<dt>key/g)?.length).toBeLessThanOrEqual(100);
    expect(html).toMatch(/\b20\d more/);
  });

  it('has short sentences on the page and whole ones in files', () => {
    const last = Array.from({ length: trace.length }, (_, id) => id).findLast((id) => trace.kind(id) === 'send') ?? 0;
    expect(wholeSentence(trace, last, protocol).length).toBeGreaterThan(2000);
    expect(eventSentence(trace, last, protocol).length).toBeLessThan(500);
  });
});
