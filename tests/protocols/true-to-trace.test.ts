/** Random runs in which a protocol's usual sentence would be false or misleading. */
import { expect, it } from 'vitest';
import { storyText } from '../../src/node/cli/story-text.ts';
import { runText, textOf } from '../support/gallery-run.ts';

it.each([
  [
    'no wait for a read that is answered',
    `chain clients=2 duration=6.7s
title "A restarted server joins as the new tail"
@300ms..6.4s every=50ms C1 write x
@310ms..6.4s every=60ms C2 read x
@1s..2.5s crash S1
@2.53s..5.03s pause S1`,
    /5030 ms/,
    /5030 ms.*\n.*A read of Client 2 must wait/,
  ],
  [
    'no stop of a sender that ignores the window',
    `tcp-flow duration=12s
title "The sender ignores the receive window"
network delay=10ms
set buffer=60 readEvery=150ms readBytes=10
@6s partition S2/S1
@6s..10s crash S1
break ignore-the-window`,
    /Outcome|broken/,
    /must stop/,
  ],
  [
    'a real silence under a timeout that is never reset',
    `ping-heartbeat seed=3 duration=4s
title "A crash is noticed one timeout late"
@1s..2.5s crash S3
rule restarts-timeout "false"`,
    /No heartbeat from Node 3/,
    /Node 2 suspects Node 3. Node 3 has indeed/,
  ],
  [
    'a page that only seems loaded',
    textOf('head-of-line-blocking/no-de-duplication'),
    /takes the page for loaded/,
    /The page is loaded/,
  ],
  [
    'a stream that broke off',
    `tcp-reliability seed=5
network delay=2..40ms loss=15% duplicate=10%
set bytes=200
@174ms wipe S1`,
    /\(allowed\)\s+Receiver read 90 bytes/,
    /has read all/,
  ],
  [
    'load times if HTTP/3 is last after a cut',
    `head-of-line-blocking processes=3 clients=3 seed=2 duration=1.5s
network delay=80ms
set packets=4 pace=10ms timeout=500ms
@20ms C1 read page
@20ms C2 read page
@20ms C3 read page
@0s drop S1-C1.25
@0s drop S2-C2.24
@0s drop S3-C3.24
@641ms..866ms cut C3-S3
set C1 version=http1
set C3 version=http3`,
    /1190 ms over HTTP.3/,
    /against 1/,
  ],
  [
    'load times if HTTP/3 is last after a drop',
    `head-of-line-blocking processes=2 clients=2 seed=5 duration=5s
network delay=80ms loss=4%
set packets=6 pace=10ms timeout=500ms
@20ms C1 read page
@20ms C2 read page
@240ms drop C2-S2.8
set C2 version=http3`,
    /ms over HTTP.3/,
    /against 1/,
  ],
  [
    'a lookup from cached referrals',
    `dns clients=2 seed=3 duration=4s
@200ms..3.8s every=400ms C1 read www
@1s C2 write www=10.0.0.2
@1.5s..1.6s crash R1
@1.852s..2.052s partition R1/root,com,auth,C1,C2
@1.64s..2.24s crash auth
initial auth www=10.0.0.1`,
    /so it asks Authority/,
    /starts again at Root/,
  ],
  [
    'the loss of a majority',
    `zookeeper clients=1 duration=2.9s
network delay=10ms
set electionTimeout=1.3..1.5s
@100ms C1 write color=red
@400ms C1 write color=green
@1.2s C1 read color
@300ms cut S1-S2
@500ms crash S1
@1.275s wipe S1
@1.221s crash S2
@1.275s..2.225s cut S2->S1
break no-zxid-check`,
    /1 of 3 servers running: no majority/,
    /2 of 3 servers running/,
  ],
  [
    'who announces a chain alone',
    `chain processes=6 clients=2 seed=3 duration=4.2s
@500ms..3.5s every=60ms C1 write x
@510ms..3.5s every=60ms C2 write x
@1s..2.5s partition M3,S1,S2,C1/M1,M2,S3,C2
@1s pause M1
@1.179119s skew M1 by=1s
break two-configurations`,
    /Controller 3 does not wait for a majority/,
    /the chain is now/,
  ],
  [
    'only an older value as older',
    `chain clients=3 duration=3.1s
@300ms..2.738s every=60ms C1 write x
@310ms..2.738s every=60ms C2 write y
@320ms..2.738s every=60ms C3 read x
@1s..2s cut S1-M1
@1s..2s cut C1-M1
@2.01436s drop S1-S3.1
break accept-stale-epoch`,
    /the older x=18/,
    /the older x=30/,
  ],
  [
    'a blocked outbox',
    `saga clients=2 duration=1s
network delay=20ms
set balance=50 requestTimeout=2s
@50ms C1 order item=lamp
@70ms C2 order item=book
@340ms skew S1 by=-500ms
@220ms cut O1->P1`,
    /holds its later ones back/,
    /acknowledge its message about order 2/,
  ],
  [
    'no old entry as a renewal',
    `lease processes=K1,K2,K3,S1,S2,R1 seed=3 duration=5s
@1.6s..3.5s crash K1
rule valid-until "askedAt + now - drift - margin"`,
    /Lease store 3 is elected/,
    /1823\.628 ms: The lease survives/,
  ],
  [
    'an unapplied write beside an unanswered one',
    `multi-paxos clients=2 duration=1.3s
network delay=20ms
set maxTries=1
@250ms C1 write x=red
@520ms C2 write x=blue
@265ms..700ms partition S1/S2,S3
@650ms crash S2
set S1 electionTimeout=150ms
set S2 electionTimeout=200ms
set S3 electionTimeout=500ms
rule is-new "request > request"`,
    /\(broken\)\s+1 write was acknowledged/,
    /One log/,
  ],
  [
    'how many writes never took effect',
    `smr seed=2 duration=3s
network delay=5..15ms
@200ms..2.4s every=200ms C1 append x=a
@290ms..2.4s every=200ms C2 append y=b
@600ms..1.8s partition S1,S2/S3
rule is-new "last > last"`,
    /\(broken\)\s+23 writes were acknowledged/,
    /in the same state/,
  ],
  [
    'no count of lost writes',
    `dvv processes=2 clients=1 seed=3 duration=2s
network delay=10..20ms
@300ms C1 write x=a
@600ms C1 write x=b
break ignore-context
rule replaces "seen < dot"`,
    /At least one write was lost/,
    /A write was lost/,
  ],
  [
    'a recovery without retries',
    `retry-storm
break no-back-off
rule gives-up "(not (not true))"`,
    /in time again/,
    /Still overloaded/,
  ],
  [
    'no comparison by a reused number',
    `lamport duration=1s
network delay=60ms
set chatter=false
@100ms trigger S1 timer=local
@150ms trigger S3 timer=local
@200ms trigger S1 timer=toS2
@300ms trigger S2 timer=local
@400ms trigger S2 timer=toS3
@500ms trigger S3 timer=local
@550ms trigger S1 timer=local
rule on-send "clock + -1"`,
    /each count their own event as 1/,
    /did not cause it/,
  ],
  [
    'that nobody removed a node',
    `swim seed=36 duration=3s
network delay=30ms
@400ms crash S3
rule update-wins "news = ' dead ' or incarnation > known or incarnation = known and news = ' suspect ' or status = ' alive '"`,
    /No member has removed/,
    /Not every member/,
  ],
])('tells %s', (_, scenario, right, wrong) => {
  const story = storyText(runText(scenario));
  expect(story).toMatch(right);
  expect(story).not.toMatch(wrong);
});
