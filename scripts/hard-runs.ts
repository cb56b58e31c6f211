/** Scenarios within all limits that are made to hold up the page. */

const pauses = Array.from({ length: 499 }, (_, index) => `@${index * 10}ms..${index * 10 + 10}ms pause S1`);
/** Eight clients who ask in turn, each about every 50 ms; `asks` go round among them. */
const crowd = (...asks: readonly string[]) =>
  Array.from(
    { length: 8 },
    (_, index) => `@${index}ms..60s every=48.5ms C${index + 1} ${asks[index % asks.length]}`,
  ).join('\n');

const LONGEST = 'v'.repeat(256);
/** 2,000 rows, each with a key of its own. */
const manyKeys = Array.from(
  { length: 2000 },
  (_, index) => `@${index * 3}ms..60s every=12.2s C${(index % 8) + 1} write key${index}`,
).join('\n');

const manyRows = (length: number) => `raft clients=8 duration=600s
${Array.from({ length }, (_, index) => `@${index}ms..600s every=13s C${(index % 8) + 1} write x`).join('\n')}`;

export const HARD: Readonly<Record<string, string>> = {
  'everybody paused, 100,000 requests': `raft clients=1 duration=600s
${['S1', 'S2', 'S3', 'S4', 'S5', 'C1'].map((id) => `@0s pause ${id}`).join('\n')}
@0s..600s every=6.001ms C1 write x`,
  'no majority, 100,000 requests': `raft clients=1 duration=600s
@0s crash S1
@0s crash S2
@0s crash S3
@0s..600s every=6.001ms C1 write x`,
  'requests wait for a paused client, then come at once': `raft clients=1 duration=600s
@0s..300s pause C1
@0s..600s every=6.001ms C1 write x`,
  'reliable links that lose everything': `udp-game processes=9 duration=600s
network loss=100% transport=reliable
set tick=1ms`,
  '499 touching pauses': `raft duration=600s\n${pauses.join('\n')}`,
  '499 touching pauses, synchronous': `raft duration=600s\nnetwork delay=1ms..5s\nmodel timing=synchronous\n${pauses.join('\n')}`,
  '16 processes': `raft processes=16 clients=8 duration=600s\n@100ms..600s every=50ms C1 write x`,
  '16 processes, delays up to 5 s': `raft processes=16 clients=1 duration=600s
network delay=1ms..5s
@0s..600s every=6.001ms C1 write x`,
  'writes and reads pile up at a broken chain': `chain clients=8 duration=60s
${crowd('write x', 'read x')}
@2s..3s crash S1
@5s..6s crash S3`,
  'a replica replays 5,000 appends': `smr clients=8 duration=40s\n${crowd('append x')}\n@35s..36s crash S2`,
  'hundreds of siblings': `dvv clients=8 duration=4s\n${crowd('write x')}`,
  'all of Raft restarts with 5,000 entries': `raft processes=3 clients=8 duration=40s
${crowd('write x', 'read x')}
${['S1', 'S2', 'S3'].map((id) => `@35s..36s crash ${id}`).join('\n')}`,
  ...Object.fromEntries(
    ['raft', 'smr', 'chain'].map((id) => [
      `${id}: long values are appended and read`,
      `${id} clients=8 duration=4s\n${crowd(`append x=${LONGEST}`, 'read x')}\n@2s..2.5s crash S1`,
    ]),
  ),
  ...Object.fromEntries(
    ['smr', 'chain', 'lww', 'dvv'].map((id) => [
      `${id}: 2,000 keys`,
      `${id} clients=8 duration=8s\n${manyKeys}\n@6.5s..7s crash S1`,
    ]),
  ),
  '2,000 rows of requests': manyRows(2000),
};

const tenMinutes = (...asks: readonly string[]) => crowd(...asks).replaceAll('..60s', '..590s');

/** As much past as a run can have: near the limit of events, of requests or of values. */
export const HUGE: Readonly<Record<string, string>> = {
  'Raft with 97,000 requests': `raft clients=8 duration=600s\n${tenMinutes('write x', 'read x')}`,
  'Raft with 1,999 rows': manyRows(1999),
  'a million events of replicas': `smr clients=8 duration=400s\n${tenMinutes('write x', 'read x').replaceAll('590s', '400s')}`,
  'a chain with 97,000 requests': `chain clients=8 duration=600s\n${tenMinutes('write x', 'read x')}`,
  'thousands of siblings': `dvv clients=8 duration=14s\n${crowd('write x')}`,
};
