import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { historyOf, historyUpTo } from '../../src/story/history/history.ts';
import { adjacentStop } from '../../src/story/history/stops.ts';
import { allMoments } from '../../src/story/moments/moments.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';

const run = (text: string) => runText(text.replaceAll(';', '\n'));
const rowsOf = (told, ms = Infinity) =>
  historyUpTo(historyOf(told, atOnce(allMoments(told))), Math.min(ms * 1000, told.reached));
const linesOf = (rows, ...kinds) =>
  rows.flatMap(({ kind, text, fate }) => (kinds.includes(kind) ? [text, ...(fate ? [fate.text] : [])].join(' ') : []));

const RAFT = 'raft seed=42 duration=3s';

it('has a row for each thing at one instant', () => {
  const rows = rowsOf(run(`${RAFT};@400ms crash S1;@400ms pause S2;@400ms isolate S5;@400ms C1 write x=3`), 400);
  expect(linesOf(rows, 'fault', 'request')).toEqual([
    'S1 crashes',
    'S2 is paused',
    'S5 is cut off from everybody',
    'C1 writes x=3 waits',
  ]);
});

it('lets a request’s fate grow on its row, with its steps inside', () => {
  const told = run(`${RAFT};@300ms C1 write x=1;@500ms..1.5s crash S4;@900ms C1 write y=2;@2s C1 read x`);
  expect(linesOf(rowsOf(told, 1000), 'request')).toEqual(['C1 writes x=1 ✓ in 33 ms', 'C1 writes y=2 waits']);
  expect(linesOf(rowsOf(told), 'request').slice(1)).toEqual([
    'C1 writes y=2 ✓ in 291 ms, 1 retry',
    expect.stringMatching(/^C1 reads x ✓ gets 1 in/),
  ]);
  const current = rowsOf(told, 330).filter(({ isCurrent }) => isCurrent);
  expect(current).toMatchObject([{ text: 'C1 writes x=1', steps: [{ at: 320_391 }, { at: 329_409 }] }]);
});

it('tells a request that is never sent, and one that fails', () => {
  expect(linesOf(rowsOf(run(`${RAFT};@100ms crash C1;@300ms C1 write x=1`)), 'request')).toEqual([
    'C1 writes x=1 never sent',
  ]);
  expect(linesOf(rowsOf(run('two-phase-commit duration=3s;@50ms crash S2;@100ms C1 write x=1')), 'request')).toEqual([
    expect.stringMatching(/ failed$/),
  ]);
});

it('says on a request’s row why it waits, and keeps the reason of a retry', () => {
  const told = run(`${RAFT};@300ms C1 write x=1;@500ms..1.5s crash S4;@900ms C1 write y=2`);
  const noteAt = (ms) => rowsOf(told, ms).findLast(({ kind }) => kind === 'request').note;
  expect([320, 400, 900].map(noteAt)).toEqual([undefined, undefined, undefined]);
  expect(noteAt(1000)).toMatch(/S4 is down/);
  expect(noteAt(3000)).toMatch(/S4 was down/);
});

it('tells that a client has given up, and takes no heartbeat for a retry', () => {
  const timedOut = run('timeouts seed=7 duration=1s;@200ms C1 write x=1;@0s drop C1-S1.1');
  expect([400, 600].flatMap((ms) => linesOf(rowsOf(timedOut, ms), 'request'))).toEqual([
    'C1 writes x=1 waits',
    'C1 writes x=1 result unknown',
  ]);
  expect(linesOf(rowsOf(galleryRun('zookeeper/holder-crashes')), 'request').join()).not.toContain('retr');
});

it('counts a step that answers the client as its request’s, although a server’s timer has led to it', () => {
  const rows = rowsOf(run('timeouts seed=7 duration=1s;@200ms C1 write x=1'));
  expect(rows).toMatchObject([{ kind: 'request', steps: [{}, { text: expect.stringMatching(/executes/) }] }]);
});

it('says when a request is sent late, and what became of its first try', () => {
  const noteOf = (text) => rowsOf(run(text)).findLast(({ kind }) => kind === 'request').note;
  expect(noteOf(`${RAFT};@300ms C1 write x=1;@310ms C1 write x=2`)).toBe('It is sent only at 0.333 s.');
  expect(noteOf('timeouts seed=7 duration=1s;@200ms C1 write x=1')).toBeUndefined();
  expect(noteOf('rpc duration=1s;@100ms C1 append rent=1;@0s drop S1-C1.1;@200ms cut C1-S1')).toMatch(
    /^The answer from S1 was lost\. Later: .*cut link/,
  );
});

it('says when the last of the recurring requests before a fault’s end is answered', () => {
  const rows = rowsOf(run(`${RAFT};@600ms..2s every=300ms C1 write x;@500ms..650ms crash S4`));
  expect(rows.find(({ kind }) => kind === 'requests').note).toMatch(/^The last answer comes at 0\.[7-9]/);
});

it('says which losses it leaves out', () => {
  expect(
    rowsOf(run(`${RAFT};@400ms isolate S1;@600ms crash S1`), 1000).find(({ about }) => about === 'isolate').note,
  ).toMatch(/^\d messages are lost, not counting those to a process that is down\.$/);
});

it('names the cut link that has cost a request, although no moment tells the loss', () => {
  const [request] = rowsOf(run(`${RAFT};@219ms isolate S1;@400ms C1 write x=1`)).filter(
    ({ kind }) => kind === 'request',
  );
  expect(request.note).toMatch(/request to S1 was lost on a cut link/);
});

it('has the sentence with the news, and not the one that leads up to it', () => {
  const rows = rowsOf(run('lamport duration=1s;set chatter=false;@100ms trigger S1 timer=local'));
  expect(linesOf(rows, 'news')).toEqual(['S1 had counted to 0. Its local step is event 1']);
});

it('tells a forced timeout and what follows from it in one row', () => {
  const rows = rowsOf(run(`${RAFT};@400ms trigger S1 timer=electionTimeout`), 400).filter(({ at }) => at === 400_000);
  expect(rows).toMatchObject([{ kind: 'fault', note: expect.stringMatching(/asks for votes in term 2/) }]);
});

it('counts recurring requests between two faults', () => {
  const rows = rowsOf(run(`${RAFT};@300ms..2.5s every=200ms C1 write x;@1.05s..1.45s crash S1`));
  expect(linesOf(rows, 'requests')).toEqual([4, 2, 6].map((count) => `C1 keeps writing ${count} answered`));
});

it('counts the losses so far, without those to a process that is down', () => {
  const noteOf = (text, ms) => rowsOf(run(`${RAFT};${text}`), ms).findLast(({ about }) => about === 'cut').note;
  expect([400, 480, 530].map((ms) => noteOf('@400ms cut S4-S1', ms))).toEqual([
    undefined,
    '2 messages are lost.',
    '3 messages are lost.',
  ]);
  expect(noteOf('@350ms crash S1;@400ms cut S4-S1', 1000)).toBeUndefined();
});

it('gives each change of the leader and of the chain a row', () => {
  expect(linesOf(rowsOf(run(`${RAFT};@500ms..1s isolate S4`)), 'lead').slice(0, 3)).toEqual([
    'S4 is leader in term 1',
    expect.stringMatching(/^S\d is leader in term 2$/),
    'S4 is no longer the leader',
  ]);
  expect(linesOf(rowsOf(run('chain duration=2s;@341ms crash S2')), 'lead').at(-1)).toMatch(/^The chain is S1 → S3/);
});

it.each([
  ['raft/cap-refuse', 5_500_000, 'The network is connected again'],
  ['raft/rolling-upgrade', 350_000, 'S2 restarts'],
])('has the end of a fault that the stops of %s leave out, and Next visits it', (path, at, text) => {
  const told = galleryRun(path);
  expect(atOnce(allMoments(told)).map((moment) => moment.at)).not.toContain(at);
  expect(rowsOf(told)).toContainEqual(expect.objectContaining({ at, text }));
  expect(atOnce(adjacentStop(told, at - 1, 1))).toBe(at);
});

it('says which claim breaks', () => {
  const broken = galleryRun('fencing/no-check');
  const verdicts = broken.verdicts.filter(({ holds }) => holds === false);
  expect(linesOf(rowsOf(broken), 'broken').filter((line) => line.startsWith('A claim breaks: '))).toHaveLength(
    verdicts.length,
  );
  expect(verdicts.length).toBeGreaterThan(0);
});

it('gives way to an author’s marks', () => {
  const faults = (mark) => linesOf(rowsOf(run(`${RAFT};@500ms crash S1;@1s crash S2;${mark}`)), 'fault');
  expect(faults('mark skip at="first crash"')).toEqual(['S2 crashes']);
  expect(faults('mark only at=start;mark stop at="first crash"')).toEqual(['S1 crashes']);
});

it('keeps the second point of a sentence, such as the refusal of a late write', () => {
  const { note } = rowsOf(galleryRun('fencing/figure-8-5')).find(({ text }) => text.includes('old token 33'));
  expect(note).toContain('refuses the write');
});
