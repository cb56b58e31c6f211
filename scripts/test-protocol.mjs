// `npm run test:protocol ID`: types and lint, the laws on one protocol, then the house rules and its own tests.
import { readFileSync } from 'node:fs';
import { finish, typesAndLint, untilFailure, vitest } from './test-runner.mjs';
import { testsOfProtocol } from './touched-tests.mjs';

const [id] = process.argv.slice(2);
if (!readFileSync('src/protocols/registry.ts', 'utf8').includes(`'${id}'`)) {
  process.stderr.write('usage: npm run test:protocol ID, with an id from src/protocols/registry.ts\n');
  process.exit(2);
}

const { looping, whole } = testsOfProtocol(id);
const { results, notes } = await untilFailure([
  typesAndLint(['src/protocols', 'tests/protocols']),
  [unitTests(`the laws on ${id}`, looping, '--testNamePattern', `\\b${id}\\b`)],
  [unitTests('house rules and own tests', whole)],
]);
finish(
  // The title pattern skips tests, which says nothing about missing tools.
  results.map((result) => ({ ...result, skipped: [] })),
  notes.length > 0 ? [...notes, 'docs/dev/laws.md explains the laws.'] : [],
);

function unitTests(title, files, ...args) {
  const env = { LIGHTCONE_ONLY: id, LIGHTCONE_TEST_FILES: files.join('\n') };
  return { ...vitest(title, 'scripts/built-tests.config.ts', ...args), env };
}
