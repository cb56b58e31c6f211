/** The chain as its figure shows it: who is where, which versions each server has, and what travels between them. */
import { count } from '../../base/words.ts';
import type { Flight, ProcessId, ProcessState, ProtocolDefinition, World } from '../../sim/define.ts';
import { stateOf } from '../../sim/define.ts';
import { type Configuration, chainOf, isController, UNCONFIGURED } from './configuration.ts';
import { controlPlane } from './control-plane.ts';
import { describeCommand, messageOf, type Update } from './messages.ts';
import { serverOf } from './server.ts';
import type { Stable } from './state.ts';

export interface Server {
  readonly id: ProcessId;
  readonly status: ProcessState['status'];
  readonly inChain: boolean;
  readonly place: string;
  /** By key: the newest version that the tail is known to have, then those after it. */
  readonly objects: ReadonlyMap<string, { readonly clean: Update | undefined; readonly dirty: readonly Update[] }>;
}

/** The chain from head to tail, then the servers outside. */
export function serversOf(world: World, configuration: Configuration): readonly Server[] {
  const chain = chainOf(configuration);
  const all = world.processes.filter(({ id, client }) => !client && !isController(id));
  const order = ({ id }: ProcessState) => (chain.includes(id) ? chain.indexOf(id) : chain.length);
  return all.sort((a, b) => order(a) - order(b)).map((process) => serverShown(process, configuration));
}

function serverShown({ id, status, snapshot, stable }: ProcessState, configuration: Configuration): Server {
  // A server that is down has what its disk holds.
  const state = status === 'crashed' ? (stable as Stable) : serverOf(snapshot);
  const chain = chainOf(configuration);
  const inChain = chain.includes(id);
  const joining = inChain && (state?.synced ?? 0) < configuration.epoch;
  // It has them from its history, and had them when it went down.
  const objects = serverOf(snapshot)?.objects.versions.entries() ?? [];
  return {
    id,
    status,
    inChain,
    place: status !== 'up' ? (status === 'crashed' ? 'down' : 'paused') : joining ? 'joining' : placeIn(chain, id),
    objects: new Map(
      objects.map(([key, versions]) => {
        let first = versions.length;
        while (first > 0 && (versions.get(first - 1)?.seq ?? 0) > (state?.acked ?? 0)) first -= 1;
        return [key, { clean: versions.get(first - 1), dirty: versions.slice(first) }];
      }),
    ),
  };
}

function placeIn(chain: readonly ProcessId[], id: ProcessId): string {
  const index = chain.indexOf(id);
  if (index < 0) return 'not in the chain';
  if (chain.length === 1) return 'head and tail';
  return index === 0 ? 'head' : index === chain.length - 1 ? 'tail' : '';
}

/** The latest chain that the control plane has decided; what a member of a group knew is lost with it. */
export function decidedChain({ processes }: World): Configuration {
  return processes
    .flatMap(({ status, snapshot }) => {
      const state = stateOf(controlPlane, snapshot);
      return state === undefined || (status === 'crashed' && state.member !== null) ? [] : [state.configuration];
    })
    .reduce((latest, one) => (one.epoch > latest.epoch ? one : latest), UNCONFIGURED);
}

/** What a message says, in a word; undefined: it is not drawn. */
export function wordOf(flight: Flight, caption: ProtocolDefinition['caption']): string | undefined {
  const message = messageOf(flight);
  switch (message?.type) {
    case 'Update':
      return `${message.payload.update.key}=${message.payload.update.value}`;
    case 'Ack':
      return 'ack';
    case 'Request':
      return describeCommand(message.payload);
    case 'Reply':
      return message.payload.done ? String(message.payload.result ?? 'done') : 'not here';
    case 'Configure':
      return flight.to.startsWith('S') ? 'new chain' : undefined;
    case 'Attached':
      return `+${count(message.payload.updates.length, 'update')}`;
    case 'Attach':
    case 'Fetch':
    case 'State':
    case 'Refused':
    case 'Query':
    case 'Version':
      return caption(flight.type, flight.payload);
    default:
      return undefined;
  }
}
