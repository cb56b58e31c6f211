import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { STAMP } from '../../scripts/session-chart/dot.ts';

it('the picture of the session’s statechart is current: npm run session-chart', () => {
  expect(readFileSync('docs/dev/session-chart.svg', 'utf8')).toContain(STAMP);
});
