/** `npm run session-chart` draws `docs/dev/session-chart.svg`. It needs Graphviz. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { DOT, STAMP } from './dot.ts';

const drawn = execFileSync('dot', ['-Tsvg'], { input: DOT, encoding: 'utf8' });
const titled = drawn.replace(/<svg[^>]*>/, '$&\n<title>The modes of time in a session</title>');
writeFileSync('docs/dev/session-chart.svg', `${titled}${STAMP}\n`);
