// `npm run translate -- fr`: puts into src/strings/fr what is still to be translated; docs/dev/translating.md explains it.
// `npm run translate -- fr links links/from-datagrams-to-streams` adds a protocol with its topic, and a lesson.
// `--english` writes the English text beside every translation, until the next run without it.
import { join } from 'node:path';
import { runnerImport } from 'vite';

const words = process.argv.slice(2);
const [language, ...added] = words.filter((word) => word !== '--english');
if (!/^[a-z]{2,3}(?:-[A-Z][a-z]+)?$/.test(language ?? '') || language === 'en') {
  process.stderr.write(
    'usage: npm run translate -- LANGUAGE [PROTOCOL|LESSON…] [--english], such as: fr raft raft/figure-8\n',
  );
  process.exit(1);
}
const { module } = await runnerImport(join(import.meta.dirname, 'languages/update.ts'));
try {
  process.stdout.write(`${module.update(language, added, words.includes('--english'))}\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
}
