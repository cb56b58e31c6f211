/**
 * Laws draw their cases from one seed, so that a failure is the same failure everywhere. To hunt for others:
 * `LIGHTCONE_SEED=$RANDOM npx vitest run tests/laws`.
 */
import fc from 'fast-check';
import { loadSearch } from '../src/check/monitor.ts';
import { loadTables } from '../src/sim/actor.ts';
import { loadShelves } from '../src/sim/keyframe.ts';

// Tests may take a protocol without loading it as the page does.
await Promise.all([loadSearch(), loadTables(), loadShelves()]);

fc.configureGlobal({ seed: Number(process.env.LIGHTCONE_SEED ?? 42) });
