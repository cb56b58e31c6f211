/** The answers that a client still needs, and why a quorum survives a fault. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  type ProcessId,
  stateIn,
  statesIn,
  tellObstacles,
  type Wait,
  type World,
} from '../../../core/sim/define.ts';
import type { Outage } from '../../common/store-work.ts';
import { client } from '../algorithm/client.ts';
import { quorumsOf } from '../algorithm/sizes.ts';
import { standIn } from '../algorithm/stand-in.ts';

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const owners = [...new Set(stateIn(standIn, world, process)?.hints.map(({ hint }) => hint))];
  if (owners.length > 0) return { text: `${process} waits to hand data over to ${listOf(owners)}.`, needs: owners };
  const state = stateIn(client, world, process);
  if (!state?.round) return undefined;
  const { setup, round } = state;
  const needed =
    round.entry === null ? `R = ${count(setup.readQuorum, 'answer')}` : `W = ${count(setup.writeQuorum, 'ack')}`;
  const needs = [...setup.replicas, ...setup.standIns].filter((id) => !round.heard.includes(id));
  return { text: `${process} needs ${needed} and has ${round.heard.length}.`, needs };
}

export function outageOf(world: World): Outage | undefined {
  const clients = statesIn(client, world);
  const [first] = clients;
  if (first === undefined) return undefined;
  const { readQuorum, writeQuorum } = quorumsOf(first.setup);
  const { replicas, standIns, id } = first.setup;
  const all = [...replicas, ...standIns];
  const most = Math.max(...clients.map(({ setup }) => inReach(world, setup.id, all).length));
  if (most >= Math.max(readQuorum, writeQuorum)) return undefined;
  const which = most >= readQuorum ? 'write ' : most >= writeQuorum ? 'read ' : '';
  return { text: `No client can reach a ${which}quorum.`, reason: tellObstacles(world, id, all) };
}
