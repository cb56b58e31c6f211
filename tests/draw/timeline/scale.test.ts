import { describe, expect, it } from 'vitest';
import { lengthText, timeText } from '../../../src/core/base/words.ts';
import { CAUSAL_STEP } from '../../../src/core/model/trace/trace-event.ts';
import { ticksOf } from '../../../src/draw/timeline/axes/axis-ticks.ts';
import { timeAt, timeScale, xOf } from '../../../src/draw/timeline/axes/scale.ts';

describe('the time scale', () => {
  const scale = timeScale({ from: 1_000_000, to: 4_000_000 }, 1_300);
  it('turns times into pixels and back', () => {
    expect(timeAt(scale, xOf(scale, 2_345_678))).toBeCloseTo(2_345_678, 6);
  });
  it('leaves room between the long times of a long run', () => {
    const [first, second] = ticksOf(timeScale({ from: 599_600_000, to: 600_000_000 }, 1_300), 600_000_000);
    expect([first?.text, second?.text]).toEqual(['599.60 s', '599.65 s']);
  });
  it('puts ticks at round times inside the run, whole seconds strongest', () => {
    const ticks = ticksOf(scale, 10_000_000);
    expect(ticks.filter((tick) => tick.major).map((tick) => tick.text)).toEqual(['1.0 s', '2.0 s', '3.0 s', '4.0 s']);
    expect(ticksOf(timeScale({ from: 0, to: 10_000_000 }, 1_300), 10_000_000).at(-1)?.at).toBe(10_000_000);
  });
  it('gives ticks the decimals that tell them apart', () => {
    const texts = ticksOf(timeScale({ from: 2_000_000, to: 2_001_000 }, 800), 10_000_000).map((tick) => tick.text);
    expect(new Set(texts).size).toBe(texts.length);
    expect(texts[1]).toMatch(/^2\.000\d s$/);
  });
  it('writes no time over another at the end of the view', () => {
    let silent = 0;
    for (let to = 1_000_000; to < 1_100_000; to += 1_000) {
      const scale = timeScale({ from: to - 420_000, to }, 1_300);
      const [before, last] = ticksOf(scale, 10_000_000).slice(-2);
      const half = (last?.text.length ?? 0) * 3.4;
      if (last?.text === '') silent += 1;
      else expect(Math.min(last?.x ?? 0, 1_300 - half) - half).toBeGreaterThan((before?.x ?? 0) + half);
    }
    expect(silent).toBeGreaterThan(0);
  });
  it('writes times with three decimals and lengths in their own unit', () => {
    expect(timeText(3_000_000)).toBe('3.000 s');
    expect([180_000, 2_500_000, 40].map(lengthText)).toEqual(['180 ms', '2.5 s', '40 µs']);
  });
});

describe('an axis without times', () => {
  const ticks = (from: number, to: number, width = 600) =>
    ticksOf(timeScale({ from: from * CAUSAL_STEP, to: to * CAUSAL_STEP }, width, true), to * CAUSAL_STEP);

  it('counts whole causal steps', () => {
    expect(ticks(0, 3).map(({ text }) => text)).toEqual(['step 0', 'step 1', 'step 2', 'step 3']);
    expect(ticks(0, 12_000).map(({ text }) => text)).toContain('step 10,000');
  });

  it('never says the same step twice', () => {
    for (const width of [200, 600, 2000]) {
      const texts = ticks(5, 6, width).map(({ text }) => text);
      expect(new Set(texts).size).toBe(texts.length);
      expect(texts).toContain('step 6');
    }
  });
});
