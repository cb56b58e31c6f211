/** Describes a step of the transport layer in a sentence (docs/dev/adr/transport.md). */
import * as strings from '#strings/transport.ts';
import type { TraceEvent } from '../../core/model/trace/trace-event.ts';

export function transportSentence({ process, name, detail }: Extract<TraceEvent, { kind: 'step' }>): string {
  const text = (key: string) => String(detail[key]);
  const who = String(process);
  const peer = text('peer');
  const seq = text('seq');
  const ack = text('ack');
  switch (name) {
    case 'segment':
      if (detail.flags === 'ack') return strings.acknowledges(who, text('to'), ack);
      return strings.sends(who, text('message'), text('to'), seq, detail.flags === 'data again');
    case 'hold':
      return strings.buffers(who, peer, seq, text('expected'));
    case 'discard':
      return detail.seq === 0
        ? strings.discardsOldAcknowledgement(who, peer)
        : strings.discardsDuplicate(who, peer, seq);
    case 'deliver':
      return detail.from === detail.to
        ? strings.deliversOne(who, peer, text('from'))
        : strings.delivers(who, peer, text('from'), text('to'));
    default:
      return strings.isAcknowledged(who, peer, ack);
  }
}
