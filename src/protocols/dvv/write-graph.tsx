/** Writes as cards, a row for each client; an arrow goes from what a client had read to the write that replaced it. */

import { type Arrows, addArrow, headPath, linePath } from '../../marks/arrow.ts';
import type { EventId } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { boxAround, Name, Note, Tile } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import type { SchemeId } from './messages.ts';
import type { Places } from './places.ts';
import type { Write } from './tally.ts';

interface WriteGraphProps {
  readonly writes: readonly Write[];
  readonly clients: readonly string[];
  readonly answering: SchemeId;
  readonly held: ReadonlySet<string>;
  readonly places: Places;
  readonly onPress: (event: EventId) => void;
}

export function WriteGraph({ writes, clients, answering, held, places, onPress }: WriteGraphProps) {
  const { x, clientY, width, height, font, isWide } = places;
  const y = (client: string) => clientY(clients.indexOf(client));
  const arrows: Arrows = { lines: [], heads: [] };
  for (const [to, write] of writes.entries())
    for (const id of write.basis[answering] ?? []) {
      const from = writes.findIndex((one) => one.id === id);
      const read = writes[from];
      if (read !== undefined)
        addArrow(arrows, x(from) + width / 2 + 2, y(read.client), x(to) - width / 2 - 2, y(write.client), 11);
    }
  return (
    <>
      {clients.map((client) => (
        <Name key={client} x={12} y={y(client) + 6}>
          {client} {isWide && 'writes'}
        </Name>
      ))}
      <path className={marks.axis} d={linePath(arrows.lines)} />
      <path className={styles.head} d={headPath(arrows.heads, true)} />
      {writes.map(({ id, event, client, value }, place) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events has buttons
        <g key={id} className={marks.pressable} onClick={() => onPress(event)}>
          <Tile
            {...boxAround({ x: x(place), y: y(client) }, width, height)}
            look={held.has(id) ? marks.belief : marks.track}
            words={value}
            size={font}
            mono
          />
        </g>
      ))}
      {arrows.lines.length > 0 && isWide && (
        <Note x={x(writes.length - 1) + width / 2} y={places.rule + 15} anchor="end">
          arrow: had read it, so replaces it
        </Note>
      )}
    </>
  );
}
