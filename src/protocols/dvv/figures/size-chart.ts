/** How long the vectors have become, with a counter for each replica and with one for each client. */
import type { Pair, RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { joined, tiles, timeAxis } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { heldIn } from '../claims/history.ts';

const ENCODINGS = [
  { scheme: 'client', color: 'pink', name: 'plain vector', unit: 'client' },
  { scheme: 'dotted', color: 'blue', name: 'dotted version vector', unit: 'replica' },
] as const;

export function sizeChart({ at: now }: World, { trace }: RunSoFar): Scene {
  const states = stepsIn('state', trace);
  const sizes = ENCODINGS.map((encoding) => {
    const curve: Pair[] = [[0, 0]];
    let longest = 0;
    for (const { at, detail } of states) {
      const { length } = Object.keys(heldIn(detail, encoding.scheme)?.context ?? {});
      if (length > longest) curve.push([at, longest], [at, length]);
      longest = Math.max(longest, length);
    }
    curve.push([now, longest]);
    return { ...encoding, curve, longest };
  }).filter(({ longest }) => longest > 0);
  const marks = sizes.map(
    ({ curve, color, name, unit }): XyElement => ({ curve, color, strong: true, label: `${name}: per ${unit}` }),
  );
  const sentences = sizes.map(
    ({ name, unit, longest }) =>
      `A ${name} needs a counter for each ${unit} that ${unit === 'client' ? 'writes' : 'takes writes'}: here ${longest}.`,
  );
  return {
    cards: tiles(trace.lanes),
    plots: [{ x: timeAxis(0), y: { title: 'Counters in the longest version vector', unit: 'count' }, marks }],
    caption: joined(sentences) || 'Nothing is written yet, so all vectors are empty.',
  };
}
