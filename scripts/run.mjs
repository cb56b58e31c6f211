// Bundles and runs a TypeScript script that needs Vite, as all do that load the protocols. Node runs the others itself.
import { importSource } from './build/import-source.mjs';

// The script finds its own arguments at `process.argv[2]`.
const [entry] = process.argv.splice(2, 1);
if (entry === undefined) throw new Error('usage: node scripts/run.mjs ENTRY [ARGUMENTS]');
await importSource(entry);
