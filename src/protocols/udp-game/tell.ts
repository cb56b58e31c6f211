/** The sentence of the moment: which snapshot was lost or late, and how old the picture is for it. */
import { count } from '../../base/words.ts';
import { statesIn, type TraceEvent, type World } from '../../sim/define.ts';
import { detailOf } from './messages.ts';
import { server } from './server.ts';

/** In ticks: from here on a picture is old enough to talk about. */
const OLD = 4;

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind === 'lost') {
    const player = /-(P\w*)\./.exec(event.message)?.[1];
    return player === undefined ? undefined : `A snapshot is lost on its way to ${player}. Its picture gets older.`;
  }
  const { process } = event;
  const late = detailOf('late', event);
  if (late !== undefined)
    return `Snapshot ${late.number} reaches ${process} after snapshot ${late.shown}. It is old by now, so ${process} drops it.`;
  const shown = detailOf('show', event);
  if (shown === undefined) return undefined;
  const now = statesIn(server, world())[0]?.number ?? 0;
  const behind = now - shown.number;
  if (behind >= OLD)
    return `${process} sees snapshot ${shown.number}, but the server is at ${now}: the picture is ${count(behind, 'tick')} old.`;
  if (shown.missed > 0)
    return `${process} never sees ${count(shown.missed, 'snapshot')}. Snapshot ${shown.number} is newer, so its picture is fresh again.`;
  return shown.number === 1 ? 'The server sends each player the whole game, many times a second.' : undefined;
}
