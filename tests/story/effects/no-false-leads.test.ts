import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { explainRun } from '../../../src/node/api/explain.ts';
import { effectBeside } from '../../../src/story/answer/effect.ts';
import { withPath } from '../../../src/story/answer/effect-path.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const story = (text) => explainRun(runText(text));

describe('an effect', () => {
  it('begins with a traitor’s lie, and does not blame a copy for it', () => {
    const { effects } = story(`byzantine-generals duration=200ms
network delay=15..40ms
model timing=synchronous process=arbitrary
@0s corrupt S1 behaviour=lie-to-some
@50ms duplicate S4-S3.1`);
    expect(effects[0].steps[0].text).toContain('Commander sends Lieutenant 3 “retreat” instead of “attack”');
    expect(effects[1].text).not.toContain('lies');
  });

  it('does not say that a loss makes a message earlier', () => {
    const { effects } = story(`links seed=3 duration=1s
network loss=30% duplicate=20% transport=reliable
@500ms..700ms crash S2
@480ms drop S3-S2.16`);
    expect(effects[1].steps[0].text).toMatch(/is lost and sent again. It arrives at 0.911 s.$/);
  });

  it('says how much more harm a fault does', () => {
    const { effects } = story(`accidental-corruption duration=4s
title "S1 trusts the first answer"
network delay=20..90ms
set interval=400ms timeout=250ms
@1s skew S2 by=500ms
@1s degrade S2-S1 delay=0..1ms
@1s skew S2 by=-50ms
break trust-the-first-server`);
    expect(effects[0]).toMatchObject({ kind: 'harm', result: expect.stringContaining('450 ms instead of 50 ms') });
    expect(effects[2].verdict).toBe('fails-anyway');
  });

  it('does not call a further message a change of timing', () => {
    const { effects } = story(`kafka processes=3 clients=1 duration=1.5s
network delay=20ms
@1.1s C1 write x=c
@470ms crash B1
@1.371s trigger C1 timer=requestTimeout`);
    expect(effects[1]).toMatchObject({ kind: 'absorbed', text: expect.not.stringMatching(/instead of|timing/) });
  });

  it('follows the other run as far as this one', () => {
    const { effects } = story(`isolation duration=100ms
network delay=10ms
@10ms C1 read x
@40ms C2 read x
@5ms pause S1
@0s drop C2-S1.1`);
    expect(effects[0].result).toBe('Neither statement got an answer.');
  });

  it('tells a missed resend as one', () => {
    const { effects } = story(`${textOf('rpc/delivered-twice')}\n@561ms pause S1\n@1.54s..2.54s crash B1`);
    expect(effects.at(-1).text).toContain('Broker is down and does not resend');
  });

  it('does not take another message for the repair of a loss', () => {
    const { effects } = story(`${textOf('broadcast/causal')}\n@100ms drop S3-S2.1`);
    expect(effects.at(-1).text).not.toContain('A later message');
  });

  it('does not dismiss a drift that outlasts a crash', () => {
    const { effects } = story(`${textOf('smr/replay')}\n@1.53s drift S3 ppm=100000`);
    expect(effects.at(-1).text).not.toContain('down already');
  });

  it('of another seed has no path', () => {
    const [run, before] = [1, 2].map((seed) => runText(`raft seed=${seed} duration=1s`));
    expect(atOnce(withPath(run, atOnce(effectBeside(run, before.scenario))))).toMatchObject({ path: [], steps: [] });
  });
});

describe('an outcome', () => {
  it('takes no reason from another run', () => {
    const { outcome, effects } = story(`load-balancer duration=4.2s
network delay=5ms
set rate=25 timeout=500ms waitDurationInOpenState=5s
@755ms..1.45s pause S1
@1.266s isolate U1`);
    expect(outcome.text).toContain('Client is cut off');
    for (const { text } of [outcome, ...effects]) expect(text).not.toContain('22 timeouts');
  });

  it('counts how long a request took from when it was sent', () => {
    const { outcome } = story(`chain clients=1 duration=2s
network delay=20ms
@500ms..590ms every=10ms C1 write x`);
    expect(outcome.text).toContain('The slowest took 120 ms.');
  });
});

describe('the moments and effects', () => {
  it('tell a breach, and not its repetition after a later fault', () => {
    const { moments, effects } = story(`kafka processes=3 clients=1 duration=6.9s
set flush.messages=1
title "One round of epochs is not enough"
network delay=20ms
set acks=1 unclean.leader.election.enable=true requestTimeout=100ms
@50ms C1 write x=a
@600ms C1 write x=b
@1.3s C1 write x=c
@1.5s C1 write x=d
@1.6s C1 write x=e
@2.2s C1 write x=f
@2.9s C1 write x=g
@3.1s C1 write x=h
@250ms..1.2s crash B1
@850ms..2.1s crash B2
@1.75s..2.8s crash B1
@2.45s..3.5s crash B2
@3.581s..4.931s crash B2
break one-round-of-epochs`);
    expect(moments.find(({ title }) => title === 'The logs differ').at).toBe(3_580_000);
    expect(effects.at(-1).text).not.toContain('5.011 s');
  });

  it('tell the first loss in a scenario of one’s own', () => {
    const { effects } = story(`two-phase-commit duration=3s
network delay=10..30ms
@50ms C1 write x=1
@80ms..700ms isolate S2
@82ms..1.582s crash T1`);
    expect(effects[0].text).toContain('“prepare x=1” from Coordinator to Database 2 is lost');
  });
});

it('blames a fault for its breach, although a later fault would break the claim too', () => {
  const [pause] = story(`ping-heartbeat seed=3 duration=6s
title "A suspicion that is never withdrawn"
@1s..1.8s pause S2
@4s..4.6s partition S1,S3/S2
break never-trust-again`).effects;
  expect(pause).toMatchObject({ kind: 'broken', text: expect.stringContaining('instead of broken at 4.824 s') });
});

it('names the first of the alike messages that a cut stops', () => {
  expect(story(textOf('swim/no-indirect-ping')).effects[0].steps[0].text).toContain('from Node 1 to Node 3 is lost');
});

it('does not take one good run for a good rule', () => {
  const before = 'consensus duration=1s\nnetwork delay=10ms\n@100ms C1 write x=red';
  const run = runText(`${before}\nrule next-round "myRound + 2"`);
  expect(atOnce(effectBeside(run, runText(before).scenario)).verdict).toBe('undecided');
  expect(explainRun(run).outcome.text).toContain('may still fail in another run');
});
