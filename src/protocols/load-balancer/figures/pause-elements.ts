/** Bars for a server's GC pauses, and for the times in which the balancer drained it. */
import { outagesOf, type Pair, type ProcessId, type Trace, type TrueTime, type XyElement } from '../../toolkit.ts';
import { BALANCER } from '../algorithm/cast.ts';
import { type AtServer, stepsIn } from '../algorithm/messages.ts';

type Times = readonly { readonly at: TrueTime }[];

/** Of each kind, in one lane. A chart has at most 256 elements. */
const MAX_BARS = 6;

export function pauseElements(trace: Trace, server: ProcessId, lane: number, [since, now]: Pair): readonly XyElement[] {
  const spans = (owner: ProcessId, starts: Times, ends: Times) => {
    const crashes = outagesOf(trace, owner, now).flatMap(({ kind, span }) => (kind === 'crash' ? [span[0]] : []));
    const stops = [...ends.map(({ at }) => at), ...crashes];
    return starts
      .slice(-MAX_BARS)
      .map(({ at }): Pair => [Math.max(at, since), Math.min(now, ...stops.filter((stop) => stop > at))])
      .filter(([, until]) => until > since);
  };
  const own = { since, process: server };
  const isOwn = ({ detail }: { readonly detail: AtServer }) => detail.server === server;
  const pauses = spans(server, stepsIn('collect', trace, own), stepsIn('collected', trace, own));
  const drains = spans(
    BALANCER,
    stepsIn('drain', trace, { since }).filter(isOwn),
    stepsIn('undrain', trace, { since }).filter(isOwn),
  );
  return [
    ...drains.map((bar): XyElement => ({ bar, y: lane, color: 'now', label: 'drained', side: 'above' })),
    ...pauses.map((bar): XyElement => ({ bar, y: lane, color: 'purple' })),
  ];
}
