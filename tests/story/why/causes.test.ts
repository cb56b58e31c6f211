/** Runs in which the present state suggests another cause than the one that the messages met. */
import { describe, expect, it } from 'vitest';
import { eventsOfKind } from '../../../src/core/sim/define/work.ts';
import { factsOf } from '../../../src/story/history/facts.ts';
import { momentAt } from '../../../src/story/moments/moment.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { holdupOf } from '../../../src/story/why/holdup.ts';
import { runText } from '../../support/gallery-run.ts';

const runOf = (text: string) => runText(text.replaceAll('; ', '\n'));
const toldAt = (text: string, ms: number) => momentAt(runOf(text), Math.round(ms * 1000));

const CHAIN = 'chain duration=1s; network delay=5ms';
const COMMIT = 'two-phase-commit duration=600ms; network delay=20ms; @50ms C1 write x=1';

describe('an election timeout', () => {
  const RAFT = 'raft processes=3 duration=1s; set S1 electionTimeout=100..110ms';
  const whyOf = (text: string, since: number) => {
    const run = runOf(text);
    const { trace } = run;
    const timer = eventsOfKind(trace, 'timer').find(
      (id) => trace.word(id) === 'electionTimeout' && trace.at(id) > since * 1000,
    );
    return String(momentAt(run, trace.at(timer)).why);
  };

  it('comes from the lost heartbeats to the server that times out, not from those to one that is down', () => {
    const text =
      'raft seed=42 duration=1.4s; @400ms C1 write x=1; @1ms crash S4; @190ms crash S1; @1s partition S1,S2,S4/S3,S5,C1';
    expect(whyOf(text, 1000)).toMatch(/^The heartbeats from S3 were lost on a cut link\. S2 can reach no other server/);
  });

  it('comes from a leader that has stopped', () => {
    expect(whyOf(`${RAFT}; @500ms crash S1`, 500)).toBe('S1 is down.');
    expect(whyOf(`${RAFT}; @500ms pause S1`, 500)).toBe('S1 is paused.');
  });

  it('does not come from a crash behind a cut link', () => {
    expect(whyOf(`${RAFT}; @500ms isolate S1; @620ms crash S1`, 500)).toBe(
      'The heartbeats from S1 were lost on a cut link.',
    );
  });

  it('comes from lost requests for votes the second time', () => {
    expect(whyOf(`${RAFT}; @0s crash S2; @0s crash S3`, 150)).toMatch(
      /^Messages from S1 to S2 and S3 were lost: S2 and S3 are down\. S1 can reach no other server/,
    );
  });
});

describe('a lost part of a broadcast', () => {
  it('is the cause for the process that it was for', () => {
    const text =
      'broadcast duration=300ms; network delay=30ms; set order=total chatter=0; @20ms trigger S2 timer=suggest; @35ms trigger S3 timer=suggest; @35ms..45ms pause S3; @74ms..174ms cut S1-S3; @65ms drop S1-S3.2; break own-message-first';
    expect(outcomeOf(runOf(text))?.text).toContain('“#1 Sushi!” from S1 to S3 is lost on a cut link.');
  });
});

describe('chain replication', () => {
  it('blames a timeout on the dropped request, and tells the lost lease at the retry', () => {
    const text = `${CHAIN}; @500ms C1 read x; @500ms drop C1-S3.1; @510ms crash M1`;
    expect(toldAt(text, 750).text).toBe('C1 times out and retries its read of x. Its request to S3 was lost.');
    expect(toldAt(text, 755).text).toContain('S3 has no lease');
  });

  it('does not say that a write waits which was answered', () => {
    const { title, text } = toldAt(`${CHAIN}; @300ms C1 write x=1; @200ms cut S1-S2; break reply-from-head`, 455);
    expect(`${title}. ${text}`).not.toMatch(/must/);
    expect(text).toContain('lost on a cut link. C1 was already told that it is done.');
  });

  it('says that a server ignores a read, which only a retry gets answered', () => {
    const run = runOf(
      'chain processes=5 clients=2 duration=1.9s; network delay=15..25ms; @300ms C1 write x=1; @600ms C2 read x; @1.2s C2 read x; @385ms crash S2; @1.2s crash S4',
    );
    const { title, text } = momentAt(run, 1_546_500);
    expect(title).toBe('S3 ignores a read');
    expect(text).toContain('must wait for a retry');
  });
});

describe('two-phase commit', () => {
  it('does not call a database blocked that the coordinator can still reach', () => {
    const run = runOf(`${COMMIT}; @80ms cut S1->T1`);
    for (const ms of [240, 260]) expect(momentAt(run, ms * 1000).text).not.toContain('blocked');
    expect(momentAt(run, 240_000).text).toContain('has heard no decision');
    expect(String(momentAt(run, 270_000).why)).toBe('The answer from S1 was lost on a cut link.');
  });

  it('does not say that a decision was missed which was never made', () => {
    expect(toldAt(`${COMMIT}; @0s drop T1-S3.1; @100ms crash T1`, 280).text).toMatch(
      /^The coordinator has made no decision, so S2 asks around. It learns that S3 has aborted/,
    );
  });
});

it('says that the old leader holds a read without a lease', () => {
  const run = runOf(
    'raft processes=3 duration=1.5s; set reads=lease maxTries=1; set S1 electionTimeout=100..110ms; @500ms partition S1,C1/S2,S3; @900ms C1 read k via=S1',
  );
  expect(outcomeOf(run).text).toContain('S1 has the read, but its lease has ended, and no majority confirms');
  expect(String(holdupOf(run, eventsOfKind(run.trace, 'invoke')[0], run.reached)?.text)).toBe(
    'Messages from S1 to S2 and S3 were lost on cut links.',
  );
});

it('says that a detector suspects because it was paused itself', () => {
  const { text, why } = toldAt('phi-accrual processes=3 duration=4s; @1s..2.5s pause S2', 2500);
  expect(text).toContain('S2 was paused itself');
  expect(String(why)).toMatch(/^The heartbeats from S\d waited unread: S2 was paused\.$/);
});

describe('a stale read after a lost disk', () => {
  const QUORUM =
    'quorum duration=900ms; network delay=30ms; set singleWriter=true; @20ms C1 write x=1; @200ms C1 write x=2; @380ms C2 read x; @200ms drop C1-S3.2; @380ms delay C2-S1.1 by=150ms';

  it('is not blamed on a disk that never had the value', () => {
    const { text } = outcomeOf(runOf(`${QUORUM}; @290ms..350ms crash S2; @290ms wipe S3; break forget-values`));
    expect(text).not.toContain('disk');
    expect(text).toContain('S2 acknowledged x=2 (v2) without saving it, and lost it in a crash.');
  });

  it('is blamed on a disk that had it', () => {
    expect(outcomeOf(runOf(`${QUORUM}; @290ms wipe S2`)).text).toContain('S2 lost its disk');
  });
});

it('does not blame the refusal of a request on the loss of its needless retry', () => {
  const run = runOf(
    'saga duration=1.9s; network delay=20ms; set requestTimeout=2s; @50ms C1 order item=lamp; @151ms trigger C1 timer=requestTimeout; @191ms..691ms crash P1; @111ms..336ms crash O1',
  );
  expect(run.trace.operations[0].status).toBe('fail');
  const request = factsOf(run).find(({ kind }) => kind === 'request');
  expect(request.growth(run.reached).note).toBe('Before the retry: O1 crashed before answering.');
});

it('says that the result of several page loads is about the last one', () => {
  const run = runOf(
    'head-of-line-blocking seed=2 duration=1.5s; network delay=80ms; set packets=4 pace=10ms timeout=500ms; @20ms C1 read page; @220ms C1 read page; @0s drop S1-C1.24',
  );
  expect(outcomeOf(run).text).toMatch(/^In the last load, no packet had to wait/);
});
