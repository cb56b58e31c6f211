/**
 * About `count` round values between two numbers, in steps of 1, 2 or 5 times a power of ten. D3's `ticks` gives the
 * same, but makes the first load larger.
 */
export function ticks(from: number, to: number, count: number): readonly number[] {
  const rough = (to - from) / Math.max(count, 1);
  if (!(rough > 0)) return [];
  const power = Math.floor(Math.log10(rough));
  const share = rough / 10 ** power;
  const factor = share >= Math.sqrt(50) ? 10 : share >= Math.sqrt(10) ? 5 : share >= Math.SQRT2 ? 2 : 1;
  // A step below 1 is inexact in floating point, so divide by its integer reciprocal instead.
  const [step, perOne] = power < 0 ? [1, 10 ** -power / factor] : [factor * 10 ** power, 1];
  const first = Math.ceil((from * perOne) / step);
  const last = Math.floor((to * perOne) / step);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => ((first + index) * step) / perOne);
}
