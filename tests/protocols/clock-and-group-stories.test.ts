/** The stories of clocks, broadcast, snapshots, gossip and SWIM stay true under faults that no gallery run has. */
import { expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { explainRun } from '../../src/node/api/explain.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { galleryRun } from '../support/gallery-run.ts';

const CASES = `
vector/by-hand | @400ms cut S2-S3 | fine | to Process C was lost. Process C ends at [0 0 1] | concurrent with every event of another | [0 0 1] instead of [2 2 2]
vector/by-hand | @200ms duplicate S1-S2.1 | fine | says [2 0 0]: nothing new
vector/by-hand | @300ms..350ms crash S2 | fine | Its disk has kept [2 1 0]
vector/by-hand | @210ms pause S2 | fine | [2 0 0] is unread: Process B is paused
vector/by-hand | @200ms crash S1 | fine | The message carries [2 0 0]. Process A crashes.
lamport/by-hand | @210ms crash S2 | fine | is lost, because Process B is down
ntp/four-timestamps | @2.13s pause S1 | allowed | No reply came from Host 1 in time, so Host 2 leaves its clock alone
ntp/four-timestamps | @1.064s..2.459s pause S1 | allowed | The pause of Host 1 made the request look slow | sets it to 184
ntp/four-timestamps | @2s skew S1 by=1s | allowed | The clock of Host 1 was 1.00 s ahead
ntp/false-server | @0.5s crash S1 | fine | 2 of 3 servers replied, and they agree
drift-skew/quartz | @1s crash S3 | fine | The timers of Server 1 now take 99.7 % of their set time
drift-skew/quartz | @1s isolate S1 | fine | The number of messages received is 21 instead of 58
monotonic/both-drift | @0.3s..0.9s pause S2 | fine | took 700 ms, which is longer than its timeout
truetime/commit-wait | @520ms crash S1 | allowed | forgets x=1
truetime/commit-wait | @520ms..800ms pause S1 | fine | y=1 was stamped after x=1 and has the higher
truetime/commit-wait | @520ms skew S1 by=-50ms | fine | is not surely past yet
accidental-corruption/outvoted | @1s crash S2; @1s crash S3; @1s crash S5 | allowed | Only 2 of 5 servers gave a valid answer
broadcast/reply-before-question | @110ms crash S3 | allowed | without its question
broadcast/causal | @15ms isolate S3 | allowed | Carol has not read "Lunch?" or "Yes!"
broadcast/causal | @15ms crash S1 | allowed | Nothing was broadcast
snapshot/never-happened | @30ms drop S1-S2.2 | allowed | $20 was paid and lost
snapshot/money-in-transit | @10ms crash S1 | allowed | No snapshot was started
gossip/push | @10ms crash S3 | fine | Node 3 is down and does not know it
gossip/push | @0s crash S1 | allowed | do not know the rumor | Node 1 is down
gossip/push | @50ms wipe S4; @50ms isolate S1 | allowed | 7 of 8 nodes do not know
swim/random-targets | @0.1s isolate S1 | allowed | Node 1 removed | None of them is down
skeleton/start-up | @2.5s crash S2 | allowed | Node 1 has had no pong since
`;

it.each(
  CASES.trim()
    .split('\n')
    .map((line) => line.split(' | ')),
)('%s with %s ends %s', (path, faults, result, ...phrases) => {
  const { scenario, protocol } = galleryRun(path);
  const edited = parseText(`${printText(scenario, protocol)}\n${faults.replaceAll('; ', '\n')}`, catalog).value;
  const { moments, outcome, effects } = explainRun(runToEnd(edited, protocol));
  const story = [...moments, ...effects].map(({ text }) => text).join('\n');
  expect(outcome.result, story).toBe(result);
  for (const phrase of phrases) expect(story).toContain(phrase);
});

it('does not blame a lost message for the clock of a process that is down', () => {
  const { scenario, protocol } = galleryRun('vector/by-hand');
  const edited = parseText(`${printText(scenario, protocol)}\n@400ms cut S2-S3\n@390ms crash S3`, catalog).value;
  const { moments } = explainRun(runToEnd(edited, protocol));
  expect(moments.map(({ text }) => text).join()).not.toContain('stays at');
});
