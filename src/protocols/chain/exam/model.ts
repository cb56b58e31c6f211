/** Chain replication as in the paper: servers fail by stopping, and a master that never errs removes them. */

import type { ExamModel, TraceEvent } from '../../toolkit.ts';
import { detailOf, messageOf } from '../algorithm/messages.ts';
import { actions } from './actions.ts';
import { reconfigure } from './moves.ts';
import { type ChainState, MASTER, MAX_UPDATES, READER, readState } from './state.ts';

/** Only crashed servers are removed, so reads need no lease. */
export function startWith(servers: string, reply: 'head' | 'tail' = 'tail'): string {
  return [
    `chain processes=${MASTER},${servers} clients=${MAX_UPDATES + 1}`,
    `set reply=${reply} lease=0ms detectAfter=10s maxTries=20`,
    'rule has-lease "true"',
  ].join('\n');
}

/** As in the paper, only a server that joins must catch up before it answers reads. */
export const READS_AT_ONCE = 'rule caught-up "syncedEpoch > 0"';

export const model: ExamModel<ChainState> = {
  start: () => `${startWith('S1,S2,S3,S4,S5')}\n${READS_AT_ONCE}`,
  opening: reconfigure,
  situation: ({ processes }) =>
    `Chain replication with ${processes.filter((id) => id !== MASTER).join(' → ')} and FIFO links. Update n, from client Cn, appends n to the list x, which starts empty.`,
  note: 'A crashed server is removed at once and for good, and its messages are lost. Updates and acks arrive only as the steps say, also after a crash. The head ignores an update that it already has.',
  actions,
  read: readState,
  show({ servers, reads }) {
    const list = (title: string) => ({ title, takes: 'list' as const });
    const rows = servers.map(({ id, history, acked }, place) => ({
      name: id,
      cells: [history, place < servers.length - 1 ? history.slice(acked) : undefined],
    }));
    const results = reads.map(({ step, result }) => ({ name: `Step ${step}`, cells: [result] }));
    return [
      { columns: [list('x'), list('Sent')], rows },
      ...(results.length > 0 ? [{ columns: [list('read returns')], rows: results }] : []),
    ];
  },
  tell,
};

function tell(event: TraceEvent): string | undefined {
  const { process } = event;
  const update = detailOf('update', event);
  if (update) return `${process} appends ${update.value?.at(-1)}`;
  const configured = detailOf('configure', event);
  if (configured) return `The chain is now ${configured.chain.join(' → ')}`;
  const message = 'payload' in event ? messageOf(event) : undefined;
  if (event.kind === 'receive' && message?.type === 'Ack') return `${process} drops the acknowledged updates from Sent`;
  if (event.kind !== 'send' || message === undefined) return undefined;
  const { type, payload } = message;
  if (type === 'Request' && payload.op === 'append') return `${event.to} checks whether update ${payload.value} is new`;
  if (type !== 'Reply' || !payload.done) return undefined;
  return event.to === READER
    ? `${process} answers the read with [${[...String(payload.result ?? '')]}]`
    : `${process} confirms update ${event.to.slice(1)} to its client`;
}
