import { expect, it } from 'vitest';
import { explainRun } from '../../src/node/api/explain.ts';
import { runText } from '../support/gallery-run.ts';

function story(text: string): string {
  return explainRun(runText(text))
    .moments.map((moment) => moment.text)
    .join('\n');
}

function holds(id: string, text: string) {
  return runText(text).verdicts.find(({ claim }) => claim === id)?.holds;
}

const STREAM = 'tcp-reliability seed=3 duration=1.2s\nnetwork fifo=true';

it('names an ACK by the number that it acknowledges', () => {
  const { trace, protocol } = runText(STREAM);
  const sentences = trace.steps('segment').map((id) => protocol.sentence(trace.seen(id)));
  expect(sentences).toContain('S2 sends ACK 34344');
  expect(sentences).not.toContain('S2 sends ACK 16671');
});

it('says why TCP’s timeout is not what its changed rule gives', () => {
  expect(story(`${STREAM}\nrule timeout "srtt"`)).toContain('Its timeout is 200.0 ms, the minimum in the settings.');
});

it('lets no old segment excuse wrong bytes in a first connection', () => {
  expect(holds('prefix', `${STREAM}\nset msl=1ms\n@0s drop first Data\nrule is-early "false"`)).toBe(false);
});

it('tells the timeout after which a Chord node tries another finger', () => {
  expect(story('chord duration=550ms\nnetwork delay=40ms\n@20ms C1 lookup key=54 node=N8\n@61ms cut N8-N42')).toContain(
    'N8 times out, and takes N42 for dead. It passes the lookup to N32 instead.',
  );
});

const PAYMENT = 'rpc processes=2 duration=5s\n@200ms C1 append rent\n@400ms..500ms crash B1';

it.each(['@600ms isolate B1', '@1s crash C1', '@1s crash B1', '@1s degrade B1-S1 loss=50%'])(
  'does not excuse a lost payment by “%s”',
  (fault) => {
    const text = `${PAYMENT}\n@100ms..700ms crash S1\n${fault}`;
    expect(holds('consumed', `${text}\nbreak broker-in-memory`)).toBe(false);
    expect(holds('consumed', text)).not.toBe(false);
  },
);

it('does not call a payment lost while it waits at a paused server', () => {
  expect(holds('consumed', `${PAYMENT}\n@100ms pause S1\nbreak broker-in-memory`)).not.toBe(false);
});

it('does not call a payment consumed that is only taken for a copy', () => {
  expect(holds('consumed', `${PAYMENT}\nrule is-copy "true"`)).toBe(false);
});

it('does not excuse an abandoned page by a network that turns bad later', () => {
  const text = 'head-of-line-blocking duration=4s\n@20ms C1 read page\n@0s drop first Data\nbreak no-retransmission';
  expect(holds('page-loads', `${text}\n@3s degrade S1-C1 loss=50%`)).toBe(false);
});
