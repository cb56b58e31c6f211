import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerOf, answerToEdit } from '../../../src/story/answer/answer.ts';
import { nameOfRequest } from '../../../src/story/faults/fault-name.ts';
import { momentAt } from '../../../src/story/moments/moment.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { listedTitle } from '../../../src/story/title.ts';
import { galleryRun, runText, textOf } from '../../support/gallery-run.ts';

/** Each moment as `title | why | text`. */
const linesOf = (run) => moments(run).map(({ title, why = '', text }) => `${title} | ${why} | ${text}`);
const storyOf = (text) => linesOf(runText(text.replaceAll('; ', '\n'))).join('\n');

const OLD_TERM = `raft duration=1s; set electionTimeout=20..25s; @100ms trigger S1 timer=electionTimeout; ${[1, 2, 3, 4, 5].map((n) => `initial S${n} log=1`).join('; ')}`;
const OLD_LOG =
  'raft processes=3 duration=1s; network delay=10ms; set S1 electionTimeout=100..110ms; @250ms..350ms cut S1-S3; @260ms C1 write k=7 via=S1; @351ms trigger S3 timer=electionTimeout';
const OVERLAP = 'quorum duration=900ms; network delay=30ms; set singleWriter=true; @20ms C1 write x=old';
const RESTART = 'raft seed=42 duration=2s; @300ms C1 write x=1; @400ms..1.2s crash leader';

describe('a step that uses a flaw', () => {
  it.each([
    [`${OLD_TERM}; break commit-old-terms`, /commits it\. This step uses the flaw .*only for entries of its own term/],
    [`${OLD_LOG}; break no-up-to-date-check`, /This step uses the flaw/],
  ])('is told as one in %s', (text, expected) => expect(storyOf(text)).toMatch(expected));

  it('is not claimed where the flaw decides as the rule does', () => {
    expect(storyOf('raft duration=1s; @300ms C1 write x=1; break commit-old-terms')).not.toContain('uses the flaw');
  });

  it('keeps its prepared sentence, and names the flaw in its row', () => {
    const all = moments(galleryRun('raft/no-consistency-check'));
    expect(all.some(({ why }) => String(why).includes('uses the flaw'))).toBe(true);
    expect(all.some(({ text }) => text.includes('uses the flaw'))).toBe(false);
  });
});

describe('the story', () => {
  it.each([
    [
      OLD_LOG,
      'S3 cannot win | Its log lacks entry 1 of term 1, so S1 and S2 refuse to vote for it. | S3 cannot win term 2.',
    ],
    [`${OLD_LOG}; @350ms crash S1`, 'so S2 refuses to vote for it. S1 is down.'],
    [OLD_LOG, 'S1 steps down | It hears of the newer term 2.'],
    [RESTART, 'After its restart, S4 hears from the new leader S3, and joins term 2 as a follower.'],
    [`${RESTART}; @700ms C1 write x=2 via=S3`, /joins term 2.*S4 has fallen behind. It gets the missing entry 2/s],
    [
      'raft seed=42 duration=1s; set electionTimeout=150ms',
      'S1, S2, S3, S4 and S5 time out at the same instant. Each votes for itself, so the vote is split and nobody can win term 1.',
    ],
    [
      'raft seed=42 duration=1s; set electionTimeout=150ms',
      'There is no leader: 5 servers timed out at the same instant',
    ],
    [
      'raft seed=42 duration=1s; set electionTimeout=150ms; @0s crash S5',
      'S1, S2, S3 and S4 time out at the same instant.',
    ],
    [
      'raft processes=3 duration=3s seed=42; @1s cut S1->S3; @1s cut S2->S3',
      /S3 is heard but hears no other server.*13 times. PreVote prevents this./,
    ],
    [
      `${OVERLAP}; @20ms delay C1-S2.1 by=400ms; @20ms delay C1-S3.1 by=400ms; @100ms C2 read x`,
      'so x=old (v1) and an empty result are both allowed',
    ],
    [
      `${OVERLAP}; @200ms C1 write x=new; @200ms delay C1-S2.2 by=400ms; @200ms delay C1-S3.2 by=400ms; @280ms C2 read x`,
      'so x=new (v2) and x=old (v1) are both allowed',
    ],
    [
      'lease duration=3s seed=3; set ttl=2s margin=1s; @500ms cut holder-K1',
      'S1 stops | By its own clock, its lease ends within its safety margin of 1 s.',
    ],
    ['lease duration=3s seed=3; set ttl=2s; @500ms cut holder-K1', 'S1 stops | By its own clock, its lease is over.'],
    ['lease duration=4s seed=3; set ttl=2s margin=200ms; @500ms..3s pause holder', 'its lease is over'],
    ['retry-storm duration=5s; set retry=at-once; @1.332s cut port->S3', 'A surge of requests began at 2.000 s.'],
    ['retry-storm duration=3s; set surge=1s..2s; @0.5s..2.5s pause port', 'A surge of requests began at 1.000 s.'],
    ['quorum duration=1s; @20ms C1 read x; @0s drop S1-C1.1', '“Value: nothing” from S1 to C1'],
  ])('of %s has its reason', (text, expected) => expect(storyOf(text)).toMatch(expected));

  it('blames no log where the votes were given to others', () => {
    expect(storyOf('raft seed=42 duration=1s; set electionTimeout=150ms')).not.toContain('Its log lacks');
  });

  it('withholds a reason together with its sentence under a changed rule', () => {
    const whyOfRefusal = (lines) => {
      const run = runText(`${textOf('consensus/no-back-off')}\n${lines}`);
      const refusals = run.trace.steps('refuse').map((id) => momentAt(run, run.trace.at(id)));
      return refusals.filter(({ title }) => title.endsWith('is refused')).map(({ why }) => why);
    };
    expect(String(whyOfRefusal('')[0])).toContain('has promised the higher ballot');
    expect(new Set(whyOfRefusal('rule may-promise false'))).toEqual(new Set([undefined]));
  });
});

describe('the result', () => {
  it.each([
    [3, false],
    [2, true],
  ])('with min.insync.replicas=%i says that commits stop waiting for a paused broker: %s', (minimum, isSaid) => {
    const run = runText(
      `kafka seed=1 duration=4s\nset min.insync.replicas=${minimum}\n@200ms C1 write x=a\n@500ms..2s pause B3\n@600ms C1 write x=b`,
    );
    expect(atOnce(answerOf(run)).effect.text.includes('no longer wait')).toBe(isSaid);
  });

  it('takes a clock check that can no longer act for harm', () => {
    const text = `${textOf('truetime/offset-check')}\n@2.04s..2.94s crash S1\n@2.293s crash S3`;
    const { effect } = atOnce(answerOf(runText(text)));
    expect(effect.verdict).toBe('does harm');
    expect(effect.rows[0]).toMatchObject({ name: expect.stringContaining('the check cannot stop'), now: '1' });
    expect(effect.text).not.toContain('same without');
  });

  it.each([
    ['C1 write x=3 via=S1', 'C1 writes x=3 via S1'],
    ['C1 read x', 'C1 reads x'],
    ['C1 append x=3', 'C1 sends “x+=3”'],
  ])('of %s has words and a verdict', (line, words) => {
    const before = 'raft seed=42 duration=2s\n@400ms crash S2';
    const run = runText(`${before}\n@500ms ${line}`);
    expect(nameOfRequest(run.scenario.workload[0])).toBe(words);
    expect(atOnce(answerToEdit(run, runText(before).scenario)).effect.verdict).toBe('answered');
  });
});

it.each([
  ['@400ms..1s crash S4', 'Raft: S4 crashes'],
  ['@400ms..1s crash leader', 'Raft: S4 (leader) crashes'],
  ['@400ms..1s pause S2', 'Raft: S2 is paused for 600 ms'],
  ['@400ms isolate S2', 'Raft: S2 is cut off'],
])('the title of a run with %s holds to its end', (line, title) => {
  const { scenario, protocol } = runText(`raft seed=42 duration=2s\n${line}`);
  expect(listedTitle(scenario, protocol)).toBe(title);
});
