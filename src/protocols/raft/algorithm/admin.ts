/** What a client may ask about the cluster itself, and which extensions of the chart a scenario uses. */
import { type OwnOperation, type ProcessId, type Scenario, stateIn, statesIn, type World } from '../../toolkit.ts';
import { raftProcess } from './machine.ts';
import { configurationOf, isVoter } from './quorum.ts';
import * as strings from './strings.ts';

export const ownOperations: readonly OwnOperation[] = [
  { op: 'transfer', takes: { to: 'server' }, example: 'transfer to=S4', hint: 'The leader hands over to this voter.' },
  {
    op: 'add',
    takes: { server: 'server' },
    example: 'add server=S4',
    hint: 'The server catches up as a learner, then becomes a voter.',
  },
  {
    op: 'remove',
    takes: { server: 'server' },
    example: 'remove server=S4',
    hint: 'The server leaves the cluster. Two voters must remain.',
  },
  {
    op: 'reconfigure',
    takes: { servers: 'servers' },
    example: 'reconfigure servers=S2,S3,S4',
    hint: 'These servers become the voters, and no others.',
  },
];

/** It goes by the configuration of the server that has committed most. */
export function adminOffers(process: ProcessId, world: World): readonly { op: string; title: string }[] {
  const [latest] = statesIn(raftProcess, world).sort((a, b) => b.commitIndex - a.commitIndex);
  if (latest === undefined) return [];
  if (!isVoter(configurationOf(latest), process)) return [{ op: 'add', title: strings.addServer }];
  const leads = stateIn(raftProcess, world, process)?.leader === process;
  return [
    ...(leads ? [] : [{ op: 'transfer', title: strings.makeLeader }]),
    { op: 'remove', title: strings.removeServer },
  ];
}

export function extensionsIn({
  options,
  processOptions,
  workload,
}: Pick<Scenario, 'options' | 'processOptions' | 'workload'>): readonly string[] {
  const asked = workload.flatMap(({ op, args }): string[] => (args === undefined ? [] : [op]));
  const all = [options, ...Object.values(processOptions)];
  const used = {
    preVote: all.some(({ preVote }) => preVote),
    checkQuorum: all.some(({ checkQuorum }) => checkQuorum),
    compaction: all.some(({ snapshotEvery }) => snapshotEvery),
    membership: options.spares || asked.some((op) => op !== 'transfer'),
    transfer: asked.includes('transfer'),
  };
  return Object.entries(used).flatMap(([extension, isUsed]) => (isUsed ? [extension] : []));
}
