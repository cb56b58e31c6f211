// `npm start`: `lightcone serve` on the sources of this checkout.
import { build, runCommand } from './build/checkout.mjs';

// The command waits for this build, and reports its failure. With other arguments it may need none.
if (process.argv.slice(2).every((word) => /^--(port|page)=/.test(word))) build().catch(() => {});
await runCommand(['serve', ...process.argv.slice(2)]);
