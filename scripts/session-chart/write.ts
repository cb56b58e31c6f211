/** `npm run session-chart` draws `docs/dev/session-chart.svg`. It needs Graphviz. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { DOT, STAMP } from './dot.ts';

writeFileSync('docs/dev/session-chart.svg', `${execFileSync('dot', ['-Tsvg'], { input: DOT })}${STAMP}\n`);
