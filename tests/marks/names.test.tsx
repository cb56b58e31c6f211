/** Names that are longer than their marks are wide. */
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { ClientSquare } from '../../src/marks/client-square.tsx';
import { ProcessDisc } from '../../src/marks/process-disc.tsx';
import { slotsWidth, VoteSlots } from '../../src/marks/vote-slots.tsx';

/** The first words of a mark, and how wide they are with letters of 0.6 em, px. */
function written(mark: ReactNode) {
  const [, size, text = ''] = /font-size="([\d.]+)"[^>]*>([^<]*)</.exec(renderToStaticMarkup(mark)) ?? [];
  return { text, size: Number(size), width: Number(size) * 0.6 * text.length };
}

describe.each(['S1', 'S16', 'Frankfurt', 'abcdefghijklmnop'])('the name %s', (name) => {
  it('stays inside its mark and can be read', () => {
    const votes = { granted: [name], needed: 1 };
    const marks = [
      [34, written(<ProcessDisc name={name} radius={17} tone="neutral" status="up" hatch="" />)],
      [80, written(<ProcessDisc name={name} radius={40} tone="neutral" status="up" hatch="" />)],
      [26, written(<ClientSquare name={name} radius={13} status="up" busy={false} />)],
      [slotsWidth(votes), written(<VoteSlots x={0} y={0} {...votes} />)],
    ] as const;
    for (const [room, { text, size, width }] of marks) {
      expect(width).toBeLessThan(room);
      expect(size).toBeGreaterThanOrEqual(9);
      expect([text[0], text.at(-1)]).toEqual([name[0], name.at(-1)]);
    }
  });
});
