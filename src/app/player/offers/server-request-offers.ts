/** The requests that a server's menu offers. Each needs a client that can send it there now. */
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { inReach } from '../../../core/sim/define/obstacles.ts';
import { isInForce } from '../../../draw/scene/input/partitions.ts';
import { resizingsOf, setCast } from '../../../store/cast-edits.ts';
import type { Edit } from '../../../store/edits.ts';
import { withNames } from '../../../story/names.ts';
import type { EditPoint, Offer } from './offer.ts';
import { exampleOperations, requestOffer } from './request-offers.ts';

interface Sender {
  readonly client: ProcessId;
  /** Adds the client if it is new. */
  readonly prepare: Edit;
}

export function serverRequestOffers(point: EditPoint, server: ProcessId): readonly Offer[] {
  const { protocol, scenario, world } = point;
  const isIsolated = scenario.faults.some(
    (one) => one.kind === 'isolate' && one.process === server && isInForce(one, world.at),
  );
  const sender = isIsolated ? undefined : (idleClient(point, server) ?? newClient(point, server));
  const prepared = { ...point, scenario: sender?.prepare(scenario) ?? scenario };
  return exampleOperations(prepared, sender?.client ?? '').flatMap(({ op, text }): readonly Offer[] => {
    const servers = protocol.entryPoints?.(op, scenario) ?? [];
    const usual = op === 'write' ? strings.writeHere : op === 'read' ? strings.readHere : undefined;
    const isUsed = scenario.workload.some((one) => one.op === op);
    if (servers.length < 2 || !servers.includes(server) || !(usual || isUsed)) return [];
    const title = usual ?? strings.sendHere(text);
    if (sender === undefined)
      return [
        { title, label: title, edit: (same) => same, obstacle: withNames(point, strings.noClientReaches(server)) },
      ];
    const offer = requestOffer(prepared, sender.client, `${text} via=${server}`);
    return [{ ...offer, title, edit: (before) => offer.edit(sender.prepare(before)) }];
  });
}

/** A client on the server's own side comes first. One that reaches both sides would retry on the other. */
function idleClient({ scenario, world }: EditPoint, server: ProcessId): Sender | undefined {
  const reach = (client: ProcessId) => inReach(world, client, scenario.processes).length;
  const [client] = inReach(world, server, scenario.clients)
    .filter((one) => world.processes.some(({ id, snapshot }) => id === one && snapshot.value === 'idle'))
    .sort((a, b) => reach(a) - reach(b));
  return client === undefined ? undefined : { client, prepare: (same) => same };
}

/** The moves of a run that is played by hand need its processes, so it gets none. */
function newClient({ scenario, protocol, world }: EditPoint, server: ProcessId): Sender | undefined {
  const cast = world.isHeld ? undefined : resizingsOf(scenario, protocol)[0]?.larger;
  const client = cast?.clients[scenario.clients.length];
  return cast && client ? { client, prepare: setCast(cast, protocol, server) } : undefined;
}
