/** Chooses the client that sends a request. */
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { inReach } from '../../../core/sim/define/obstacles.ts';
import { resizingsOf, setCast } from '../../../store/cast-edits.ts';
import type { Edit } from '../../../store/edits.ts';
import type { EditPoint } from './offer.ts';

export interface Sender {
  readonly client: ProcessId;
  /** Adds the client if it is new. */
  readonly prepare: Edit;
}

interface Wanted {
  readonly op: string;
  /** The server that is to be asked. */
  readonly server: ProcessId | undefined;
  /** The client, if it is chosen already. */
  readonly client: ProcessId | undefined;
  readonly trace: Trace;
}

/** A client that waits for an answer would send the request only later, so a new one is added. undefined: there is none. */
export function senderOf(point: EditPoint, wanted: Wanted): Sender | undefined {
  const existing = (client: ProcessId | undefined) => (client ? { client, prepare: unchanged } : undefined);
  if (wanted.client) return existing(wanted.client);
  const clients = clientsFor(point, wanted);
  const idle = clients.find((client) => !isBusy(wanted.trace, point, client));
  return existing(idle) ?? newClient(point, wanted.server) ?? existing(clients[0]);
}

/** One on the server's own side comes first, since one that reaches both sides would retry on the other. Then one that has the habit. */
function clientsFor({ scenario, world }: EditPoint, { op, server }: Wanted): readonly ProcessId[] {
  const reach = (client: ProcessId) => inReach(world, client, scenario.processes).length;
  const order = (client: ProcessId) => (server ? reach(client) : -reach(client));
  const isUsual = (client: ProcessId) =>
    Number(scenario.workload.some((one) => one.client === client && one.op === op));
  return (server ? inReach(world, server, scenario.clients) : scenario.clients)
    .filter((client) => world.processes.some(({ id, status }) => id === client && status === 'up'))
    .sort((a, b) => order(a) - order(b) || isUsual(b) - isUsual(a));
}

function isBusy(trace: Trace, { world }: EditPoint, client: ProcessId): boolean {
  const lane = trace.lanes.indexOf(client);
  const last = trace.calls(0, trace.countAt(world.at)).findLast((id) => trace.lane(id) === lane);
  return last !== undefined && trace.kind(last) === 'invoke';
}

/** The moves of a run that is played by hand need its processes, so it gets none. */
function newClient({ scenario, protocol, world }: EditPoint, server: ProcessId | undefined): Sender | undefined {
  const cast = world.isHeld ? undefined : resizingsOf(scenario, protocol)[0]?.larger;
  const client = cast?.clients[scenario.clients.length];
  return cast && client ? { client, prepare: setCast(cast, protocol, server) } : undefined;
}

const unchanged: Edit = (same) => same;
