/** The main journeys in each engine: `npm run test:engines`. */
import { defineConfig } from 'vitest/config';
import { guestSource } from '../../scripts/guest-source.ts';

export default defineConfig({
  plugins: [guestSource()],
  test: {
    include: ['tests/engines/journeys.ts'],
    testTimeout: 300_000,
    hookTimeout: 60_000,
    // Each engine draws a page that plays: one after the other.
    maxWorkers: 1,
    pool: 'forks',
  },
});
