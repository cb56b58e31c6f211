/** The writes of a key as columns: above, who had read what; below, which of them a replica keeps under each encoding. */

import { stateIn, type Trace, type World } from '../../sim/define.ts';
import { Empty, type FigureProps, type Figures, Panel, useScan } from '../../views/figure/parts.ts';
import { keptBy } from './kept.ts';
import { KeptWrites } from './kept-writes.tsx';
import { type SchemeId, stepAt } from './messages.ts';
import { placesFor } from './places.ts';
import { replica } from './replica.ts';
import { nothing } from './schemes.ts';
import { scanTally } from './tally.ts';
import { WriteGraph } from './write-graph.tsx';

/** In a larger place all of it is larger, px. */
const USUAL = { width: 680, height: 330 };

/** More writes than fit in any width. */
const MOST = 40;

export function Versions({ world, trace, onSelect }: FigureProps) {
  const tally = useScan(trace, world.events, scanTally);
  const last = lastState(trace, world);
  if (last === undefined) return <Empty>No client has written yet. Press Play.</Empty>;
  const { key, process, answering } = last;
  const writes = tally.writes.get(key)?.slice(-MOST) ?? [];
  const clients = [...new Set(writes.map(({ client }) => client))].sort();
  const kept = statesOf(world, process, key).map(({ scheme, state }) => keptBy(scheme, state, tally));
  const held = new Set(kept[0]?.ids);
  const values = (ids: ReadonlySet<string>) => writes.flatMap(({ id, value }) => (ids.has(id) ? [value] : []));
  return (
    <Panel
      label={`Writes of ${key}: ${writes.map(({ client, value }) => `${client} ${value}`).join(', ')}. ${process} keeps ${values(held).join(', ')}.`}
      least={17 * (clients.length + kept.length) + 40}
      usual={USUAL}
    >
      {(size) => {
        const places = placesFor(size, writes.length, clients.length, kept.length);
        const shown = writes.slice(-places.columns);
        return (
          <>
            <WriteGraph
              writes={shown}
              clients={clients}
              answering={answering}
              held={held}
              places={places}
              onPress={(event) => onSelect({ kind: 'event', event })}
            />
            <KeptWrites process={process} kept={kept} writes={shown} places={places} />
          </>
        );
      }}
    </Panel>
  );
}

interface LastState {
  readonly process: string;
  readonly key: string;
  readonly answering: SchemeId;
}

/** The replica and the key that changed last; one that is down shows nothing. */
function lastState(trace: Trace, { events, processes }: World): LastState | undefined {
  const isUp = new Set(processes.flatMap(({ id, status }) => (status === 'crashed' ? [] : [id])));
  for (let event = Math.min(events, trace.length) - 1; event >= 0; event -= 1) {
    const step = stepAt(trace, event);
    if (step?.name !== 'state' || !isUp.has(step.process)) continue;
    const { key, siblings, stamps } = step.detail;
    if (siblings.length > 0) return { process: step.process, key, answering: stamps };
  }
  return undefined;
}

/** By encoding, the one that answers clients first. */
function statesOf(world: World, process: string, key: string) {
  const state = stateIn(replica, world, process);
  return (state?.schemes ?? []).map(({ id }) => ({ scheme: id, state: state?.keys[key]?.[id] ?? nothing }));
}

export const figures: Figures = {
  siblings: Versions,
};
