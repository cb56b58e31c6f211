import { describe, expect, it } from 'vitest';
import { ticksOf } from '../../../src/draw/timeline/axes/axis-ticks.ts';
import { placedFaults } from '../../../src/draw/timeline/faults/fault-clips.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { isAction } from '../../../src/story/faults/fault-label.ts';
import { promptTitles } from '../../../src/story/prompt-titles.ts';
import { eventSentence } from '../../../src/views/inspector/event-sentence.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { protocols } from '../../support/tested-protocols.ts';
import { timelineOf } from '../../support/timeline.ts';

const drawn = (run, options) => timelineOf(run, { at: run.reached, spotlight: undefined, ...options });

describe('the words of the timeline', () => {
  it('say a broadcast once, its replies, and each decision', () => {
    const { texts: shapes } = drawn(galleryRun('two-phase-commit/all-vote-yes'), {
      window: { from: 0, to: 250_000 },
      width: 1600,
    });
    const texts = shapes.map(({ text }) => text);
    // A decision's label has a short form, which is the word of the message.
    const count = (words) => texts.filter((one) => words.test(one)).length;
    expect([/^prepare x=1$/, /^(decides )?commit$/].map(count)).toEqual([1, 1 + 4]);
    expect(texts).toContain('vote yes');
  });

  it('tell the three segments of a handshake, and the states of both ends', () => {
    const { words } = drawn(galleryRun('tcp-connection/handshake'), { width: 1600 });
    expect(words.map((one) => one.split(',')[0])).toEqual(
      expect.arrayContaining([
        'SYN',
        'SYN-ACK',
        'ACK + data ×2',
        'SYN-SENT',
        'SYN-RECEIVED',
        'ESTABLISHED',
        'TIME-WAIT',
      ]),
    );
  });

  it.each(protocols.map(({ id, gallery }) => `${id}/${gallery[0].path}`))('neither touch nor are cut: %s', (name) => {
    for (const size of [{ height: 330 }, { width: 370, height: 460 }]) {
      const {
        texts,
        laneArea: { scale, rows },
      } = drawn(galleryRun(name), size);
      const words = texts.map(({ box }) => box);
      for (const [index, a] of words.entries()) {
        expect(a.x >= 0 && a.x + a.width <= scale.width && a.y >= 0 && a.y + a.height <= rows.height).toBe(true);
        const isApart = (b) =>
          a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y;
        expect(words.slice(index + 1).every(isApart)).toBe(true);
      }
      const times = ticksOf(scale, scale.window.to).map(({ text }) => text);
      expect(new Set(times).size).toBe(times.length);
    }
  });

  it('are left out where there are too many arrows to tell them apart', () => {
    expect(
      drawn(runText('lamport duration=20s'), { isTrueTime: true, window: { from: 0, to: 20e6 }, clocks: 'none' }).words,
    ).toEqual([]);
  });

  it('are in the exported picture, as are the stamps of a clock', () => {
    const svgOf = (name) =>
      figureSvg(galleryRun(name), galleryRun(name).reached, { figure: 'timeline', standsAlone: false });
    expect(svgOf('two-phase-commit/all-vote-yes')).toMatch(/>decides commit<.*>prepare x=1</s);
    expect(svgOf('vector/by-hand')).toContain('>[2 2 2]<');
  });
});

describe('the fault track', () => {
  const run = runText(
    'lamport duration=1s\nnetwork delay=60ms\nset chatter=false\n@0ms drop S1-S2.1\n@5ms drop S1-S2.9\n@400ms trigger S1 timer=toS2',
  );

  it('has a drop where its message is lost, and a moot one where it was written', () => {
    const lost = run.trace.at(run.trace.next('lost', 0));
    expect(lost).toBeGreaterThanOrEqual(400_000);
    expect(placedFaults(run.scenario.faults, run.trace).map(({ at }) => at)).toEqual([lost, 5000, 400_000]);
  });

  it('does not take a prompt for a fault', () => {
    const titles = promptTitles(run.protocol, run.scenario);
    expect(run.scenario.faults.map((fault) => isAction(fault, titles))).toEqual([false, false, true]);
    const asked = run.trace.next('fault', 0);
    expect(eventSentence(run.trace, asked, run.protocol, run.scenario)).toBe('Process A is asked to act');
  });
});
