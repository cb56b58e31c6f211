// `npm run test:protocol ID`: the laws and other unit tests of one protocol, then the house rules, types and lint.
import { readFileSync } from 'node:fs';
import { finish, phase, typesAndLint, vitest } from './test-runner.mjs';
import { testsOfProtocol } from './touched-tests.mjs';

const [id] = process.argv.slice(2);
if (!readFileSync('src/protocols/registry.ts', 'utf8').includes(`'${id}'`)) {
  process.stderr.write('usage: npm run test:protocol ID, with an id from src/protocols/registry.ts\n');
  process.exit(2);
}

const { looping, whole } = testsOfProtocol(id);
const results = await phase(unitTests(`the laws on ${id}`, looping, '--testNamePattern', `\\b${id}\\b`));
const hasFailed = results.some(({ failed }) => failed > 0);
if (!hasFailed)
  results.push(
    ...(await phase(
      unitTests('house rules and own tests', whole),
      ...typesAndLint(['src/protocols', 'tests/protocols']),
    )),
  );
finish(
  // The title pattern skips tests, which says nothing about missing tools.
  results.map((result) => ({ ...result, skipped: [] })),
  hasFailed ? ['docs/dev/laws.md explains the laws. House rules, types and lint run once they pass.'] : [],
);

function unitTests(title, files, ...args) {
  const env = { LIGHTCONE_ONLY: id, LIGHTCONE_TEST_FILES: files.join('\n') };
  return { ...vitest(title, 'scripts/built-tests.config.ts', ...args), env };
}
