import { describe, expect, it } from 'vitest';
import { eventsOfKind } from '../../../src/core/sim/define/work.ts';
import { holdupOf } from '../../../src/story/why/holdup.ts';
import { runText } from '../../support/gallery-run.ts';

/** The sentence on the run's first operation at `ms`, and the kinds of the faults that it blames. */
function holdup(text: string, ms: number): readonly string[] {
  const run = runText(text.replaceAll('; ', '\n'));
  const found = holdupOf(run, eventsOfKind(run.trace, 'invoke')[0], ms * 1000);
  return found ? [String(found.text), ...found.blames.map((index) => run.scenario.faults[index].kind)] : [];
}

const CHAIN = 'chain duration=1s; network delay=5ms';
const QUORUM = 'quorum duration=1s; network delay=30ms; set singleWriter=true; @20ms C1 write x=1';
const COMMIT = 'two-phase-commit duration=600ms; network delay=20ms; @50ms C1 write x=1';

describe('why an operation waits', () => {
  it.each([
    ['@499ms crash S3', 510, ['Its request to S3 was lost: S3 is down.', 'crash']],
    ['@499ms..508ms crash S3', 510, ['Its request to S3 was lost: S3 was down.', 'crash']],
    ['@499ms pause S3', 510, ['Its request to S3 waits unread: S3 is paused.', 'pause']],
    ['@506ms cut S3->C1', 520, ['The answer from S3 was lost on a cut link.', 'cut']],
    ['@500ms delay C1-S3.1 by=100ms', 520, ['Its request to S3 was delayed.', 'delay']],
    ['@500ms delay C1-S3.1 by=243ms', 751, ['Its request to S3 was delayed.', 'delay']],
    ['@502ms crash C1', 900, ['C1 crashed while waiting.', 'crash']],
    ['@499ms crash S3', 501, []],
    ['@499ms crash S1', 900, []],
  ])('a read with %s, at %i ms', (fault, ms, expected) => {
    expect(holdup(`${CHAIN}; @500ms C1 read x; ${fault}`, ms)).toEqual(expected);
  });

  it('does not blame a crash that came after the loss', () => {
    const text = `${CHAIN}; @500ms C1 read x; @500ms drop C1-S3.1; @510ms crash S3`;
    expect(holdup(text, 750)).toEqual(['Its request to S3 was lost.', 'drop']);
  });

  it('follows a write along the chain', () => {
    const text = `${CHAIN}; @300ms C1 write x=1; @200ms cut S2-S3`;
    expect(holdup(text, 400)).toEqual(['A message from S2 to S3 was lost on a cut link.', 'cut']);
  });

  it('does not blame a lost part of a broadcast while the others may be enough', () => {
    for (const ms of [40, 60, 79, 900]) expect(holdup(`${QUORUM}; @0s crash S3`, ms)).toEqual([]);
    expect(holdup(`${QUORUM}; @0s crash S3; @0s crash S2`, 100)).toEqual([
      'Its requests to S2 and S3 were lost: S2 and S3 are down.',
      'crash',
      'crash',
    ]);
  });

  it('blames the lost answer, and not the follower that the leader did without', () => {
    const text = 'raft processes=3 duration=1s; set S1 electionTimeout=100..110ms; @0s crash S3; @300ms cut S1->C1';
    expect(holdup(`${text}; @400ms C1 write x=1 via=S1`, 500)).toEqual([
      'The answer from S1 was lost on a cut link.',
      'cut',
    ]);
  });

  it('names the process that crashed with the request', () => {
    expect(holdup(`${COMMIT}; @100ms crash T1`, 200)).toEqual(['T1 crashed before answering.', 'crash']);
  });

  it('names the crash of a proposer, and not the acceptor that it could have done without', () => {
    const text =
      'consensus clients=1 duration=1s; network delay=10ms; @100ms C1 write x=red; @0s cut P1->A3; @125ms wipe P1';
    expect(holdup(text, 200)).toEqual(['P1 crashed before answering.', 'wipe']);
  });

  it('does not say that a server crashed before answering if its answer was lost', () => {
    const text =
      'multi-paxos duration=1s; network delay=20ms; set requestTimeout=350ms; set S1 electionTimeout=150ms; @250ms C1 write x=1';
    expect(holdup(`${text}; @280ms isolate C1; @450ms crash S1`, 590)).toEqual([
      'The answer from S1 was lost on a cut link.',
      'isolate',
    ]);
  });

  it('gives no reason if a lying primary has sent the messages that were lost', () => {
    const text = 'pbft duration=400ms; network delay=20ms; model process=arbitrary; @10ms C1 write x=red';
    const liar = `${text}; @0s corrupt S1 behaviour=equivocate`;
    expect(holdup(`${liar}; @31ms..91ms crash S2; @80ms crash S1`, 150)).toEqual([]);
    expect(holdup(`${liar}; @0s cut C1->S1`, 50)).toEqual(['Its request to S1 was lost on a cut link.', 'cut']);
  });

  it('does not blame a lost copy of the answer to a forwarded request', () => {
    const text = 'smr duration=1s; network delay=10ms; @100ms C1 append x=a via=S2; @0s cut S1->S3';
    expect(holdup(`${text}; @135ms cut S2->C1`, 200)).toEqual(['The answer from S2 was lost on a cut link.', 'cut']);
  });

  it('does not blame a lost entry for a replica that ignores the entries of a wiped sequencer', () => {
    const run = runText(`smr duration=1s
      network delay=10ms
      @100ms C1 append x=a via=S2
      @300ms wipe S1
      @300ms partition S1,S2/S3
      @400ms C1 append x=b via=S2`);
    const second = eventsOfKind(run.trace, 'invoke')[1];
    expect(run.trace.operations[1].return ?? Infinity).toBeGreaterThan(590_000);
    expect(holdupOf(run, second, 590_000)).toBeUndefined();
  });

  it('does not blame the crash of a server whose next step had already failed', () => {
    const text = 'saga duration=1s; network delay=20ms; @50ms C1 order item=book; @111ms crash O1';
    expect(holdup(text, 200)).toEqual(['O1 crashed before answering.', 'crash']);
    expect(holdup(`${text}; @71ms crash P1`, 200)).toEqual([]);
  });

  it('does not blame the crash of a server whose answer, many steps later, was lost', () => {
    const text = 'saga duration=1s; network delay=20ms; set requestTimeout=2s; @50ms C1 order item=book';
    expect(holdup(`${text}; @111ms isolate C1; @900ms crash O1`, 1000)).not.toContain('crash');
  });

  it('does not say that a request waits unread while delays have no bound', () => {
    const text = `${CHAIN}; model timing=asynchronous; @500ms C1 read x; @499ms pause S3`;
    expect(holdup(text, 510)).toEqual([]);
  });

  it('says why a transaction failed', () => {
    expect(holdup(`${COMMIT}; @80ms cut S1->T1`, 600)).toEqual([
      'A message from S1 to T1 was lost on a cut link.',
      'cut',
    ]);
  });
});
