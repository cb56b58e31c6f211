/** The scenes of links, processes, calls and transports say what their runs are about. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { drawScene } from '../../src/draw/scene/elements/cards.ts';
import { arrange } from '../../src/draw/scene/layout/arrange.ts';
import type { Shape } from '../../src/draw/shapes.ts';
import { keyMoment } from '../../src/story/moments/moments.ts';
import { measureScene, sceneAt } from '../../src/tell/still-scene.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { SIZES } from '../support/scenes.ts';

function momentAt(path: string, ms: number) {
  const simulation = galleryRun(path);
  return sceneAt(simulation, passingWorld(simulation, Math.round(ms * 1000)));
}

function pictureAt(path: string, ms: number, size = SIZES.laptop) {
  return drawScene(momentAt(path, ms), arrange(atOnce(measureScene(galleryRun(path))), size));
}

const textsOf = (shapes: readonly Shape[] = []) => shapes.flatMap((one) => (one.kind === 'text' ? [one.text] : []));

it.each([
  ['rpc/retried-with-key', 292, 'S1', 'knows key C1-1: does not book it again'],
  ['rpc/retried-without-key', 292, 'S1', 'rent 700 is booked twice'],
  ['rpc/answered-too-early', 500, 'C1', 'believes it has paid, but nothing is booked'],
  ['rpc/never-again', 1000, 'C1', 'never tries again: waits for ever'],
  ['rpc/broker-forgets', 1400, 'B1', 'lost 5 messages in the crash'],
  ['ping-heartbeat/heartbeats', 1100, 'S1', ''],
  ['ping-heartbeat/heartbeats', 1260, 'S1', 'suspects that Node 3 crashed'],
  ['ping-heartbeat/heartbeats', 1260, 'S3', 'sends no heartbeats'],
  ['ping-heartbeat/pause', 1500, 'S1', 'wrongly suspects Node 2'],
  ['links/forger-believed', 400, 'S2', 'takes the fakes for items of Sender'],
  ['links/forger-refused', 400, 'S2', 'refuses the fakes: they lack the key of Sender'],
  ['process-models/crash-recovery', 1600, 'S1', 'restarted with 19 from its disk: nothing is lost'],
  ['process-models/crash-recovery', 1020, 'S1', 'wrote to disk before each reply: a restart recovers 19'],
  ['process-models/crash-recovery', 1020, 'S2', 'no reply to #20: keeps asking'],
  ['process-models/reply-before-writing', 1300, 'S1', expect.stringMatching(/^replied before writing to disk/)],
  ['process-models/crash-stop', 1600, 'S1', 'never comes back'],
  ['process-models/reply-before-writing', 1600, 'S1', expect.stringMatching(/^lost \d acknowledged additions/)],
  ['process-models/arbitrary', 900, 'S2', ''],
  ['process-models/arbitrary', 1500, 'S2', expect.stringMatching(/^believes a lie/)],
  ['udp-game/udp', 1790, 'P1', 'skips 3 lost snapshots: 35 is newer'],
  ['udp-game/stream', 1790, 'P1', 'frozen: all later ones wait for 32'],
  ['head-of-line-blocking/one-lost-packet', 740, 'C2', 'resource 2 lacks a packet: blocks 7 more on its connection'],
  ['head-of-line-blocking/one-lost-packet', 740, 'C3', 'resource 2 lacks a packet: only its own stream waits'],
  ['head-of-line-blocking/one-lost-packet', 700, 'C1', 'resource 2 lacks a packet: only its own connection waits'],
  ['tcp-reliability/fast-retransmit', 66, 'S1', 'got 3 duplicate acks: sends bytes 61–70 again'],
  ['tcp-reliability/fast-retransmit', 66, 'S2', 'bytes 61–70 are missing: cannot read on'],
  ['tcp-flow/slow-reader', 55, 'S1', 'has sent all 40 bytes that Receiver had room for: waits'],
  ['tcp-reliability/no-checksum', 500, 'S2', expect.stringMatching(/^byte \d+ is wrong/)],
  ['tcp-flow/slow-reader', 400, 'S1', 'Receiver reported no room: must not send'],
])('%s at %d ms: the note of %s', (path, ms, id, note) => {
  expect(momentAt(path, ms).content.cards.find((card) => card.id === id)?.note).toEqual(note);
});

it.each(Object.entries(SIZES))('a retried call shows the request, the lost reply and the retry: %s', (_, size) => {
  const key = atOnce(keyMoment(galleryRun('rpc/retried-with-key')));
  const { focus } = pictureAt('rpc/retried-with-key', (key?.at ?? 0) / 1000, size);
  expect(focus.map(({ shapes, fate }) => [textsOf(shapes).join(' '), fate])).toEqual([
    ['1 rent 700, key C1-1', 'arrived'],
    ['2 lost: receipt 1', 'lost'],
    ['3 rent 700, key C1-1', 'arrived'],
  ]);
});

it('a fair-loss link shows the fate of each item', () => {
  const cells = ['lost', '14', '15', '16', '17, 17', '18', 'lost', ''].map((text) => ({ text }));
  expect(momentAt('links/fair-loss', 600).content.cards[1]?.rows[0]).toMatchObject({ cells });
});

it('the silence of a crashed peer grows until the timeout, and that of a live one does not', () => {
  const rowsAt = (ms: number) => momentAt('ping-heartbeat/heartbeats', ms).content.cards[0]?.rows ?? [];
  const [live = 1, crashed = 0] = rowsAt(1200).map((row) => (row.kind === 'level' ? row.share : Number.NaN));
  expect(live).toBeLessThan(0.5);
  expect(crashed).toBeGreaterThan(0.8);
  expect(rowsAt(1260)[1]).toMatchObject({ cells: [{ text: 'over 250 ms' }] });
});

describe('the window of TCP', () => {
  it('slides, shrinks, closes and opens again', () => {
    const rowAt = (ms: number) => momentAt('tcp-flow/slow-reader', ms).content.cards[0]?.rows[0];
    expect([60, 170, 200].map(rowAt)).toMatchObject([
      { span: { from: 2, to: 6, label: 'window: 40 bytes' } },
      { span: { from: 6, to: 6, label: 'window: 0 bytes' } },
      { span: { from: 6, to: 7, label: 'window: 10 bytes' } },
    ]);
  });

  it('stays in view where a stream is too long for its card', () => {
    const { cards } = pictureAt('tcp-flow/window-and-distance', 300, SIZES.phone);
    expect(textsOf(cards[2]?.shapes)).toContain('61');
    expect(textsOf(cards[0]?.shapes)).toContain('391');
  });

  it('numbers the bytes in messages as on the cards', () => {
    const { flights, focus } = pictureAt('tcp-reliability/fast-retransmit', 66);
    const words = [...flights, ...focus].flatMap(({ message }) =>
      message?.fate === 'under way' ? [message.words] : [],
    );
    expect(new Set(words)).toEqual(new Set(['duplicate ack: 61', 'bytes 61–70 again']));
  });
});
