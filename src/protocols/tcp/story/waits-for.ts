/** What an end of a connection waits for. */

import { joined } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Trace,
  type Wait,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { opensAgain } from '../algorithm/lifecycle.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { isFinReceived, type TcpContext } from '../algorithm/state.ts';

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const end = stateIn(tcpProcess, world, process);
  const peer = stateIn(tcpProcess, world, end?.peer);
  if (end === undefined || peer === undefined) return undefined;
  const state = stateName(world, process);
  if (state === 'timeWait') return { text: `${process} waits for old segments to die out.` };
  const neverResends = scenario.flaws.includes('no-retransmission') && 'This TCP has no retransmission timer.';
  if (state === 'closed' && end.quiet && !hasGivenUp(end, trace))
    return {
      text: joined([`${process} stays quiet until segments of an earlier connection have died out.`, neverResends]),
    };
  const awaited = awaitedBy(end, state, peer);
  const quitter = [end, peer].find((one) => hasGivenUp(one, trace));
  const isHalfOpen =
    state === 'listen' && stateName(world, peer.id) === 'established' && withStatus(world, 'up', [peer.id]).length > 0;
  const text = joined([
    awaited && `${process} waits for ${awaited}.`,
    awaited && neverResends,
    isHalfOpen && `${peer.id} still has a connection that ${process} has forgotten.`,
    quitter && `${quitter.id} has aborted its connection, and opens no new one.`,
  ]);
  return text === '' ? undefined : { text, needs: [peer.id] };
}

function stateName({ processes }: World, process: ProcessId): string {
  return String(processes.find(({ id }) => id === process)?.snapshot.value);
}

function awaitedBy(end: TcpContext, state: string, peer: TcpContext): string | undefined {
  const { send, receive, total } = end;
  if (state === 'closed') return undefined;
  if (state === 'listen') return `a SYN from ${peer.id}`;
  if (send.una === 0) return 'the ack of its SYN';
  if (send.next > send.una) return `the ack of ${send.una > total ? 'its FIN' : `byte ${send.una}`}`;
  if (send.next <= total + Number(send.finished) && send.edge <= send.next) return `${peer.id} to report room`;
  if (receive.unread !== '') return `its application to read ${bytes(receive.unread.length)}`;
  if (receive.next <= peer.total) return `byte ${receive.next}`;
  return isFinReceived(end) || end.closes ? 'its application to close' : `the FIN of ${peer.id}`;
}

/** Whether an opener has aborted its last connection. */
function hasGivenUp(end: TcpContext, trace: Trace): boolean {
  const latest = (name: 'abort' | 'open') => stepsIn(name, trace, { process: end.id, latest: 1 })[0]?.id ?? -1;
  return end.opens && !opensAgain(end) && latest('abort') > latest('open');
}
