import { count } from '../../../core/base/words.ts';
import { type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { type Client, client } from '../algorithm/client.ts';
import { stepsIn } from '../algorithm/messages.ts';

type Setup = Client['setup'];

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const setup = statesIn(client, run.world)[0]?.setup;
  const former = statesIn(client, before.world)[0]?.setup;
  if (!['R', 'W', 'processes'].includes(change.name) || setup === undefined || former === undefined) return undefined;
  const { replicas, standIns, readQuorum, writeQuorum, options } = setup;
  if (standIns.length > 0) return undefined;
  const does = (op: string) => stepsIn('begin', run.trace).some(({ detail }) => detail.op === op);
  const isDone = run.trace.operations.every(({ status }) => status === 'ok');
  if (does('read') && isDone && overlaps(setup) && !overlaps(former))
    return `R + W = ${readQuorum + writeQuorum} is now more than N = ${replicas.length}, so every read quorum shares a replica with every write quorum.`;
  if (change.name === 'processes')
    return readQuorum === former.readQuorum && writeQuorum === former.writeQuorum
      ? `Requests go to all ${replicas.length} replicas at once, and a read still needs ${count(readQuorum, 'answer')} and a write ${count(writeQuorum, 'ack')}.`
      : undefined;
  if (change.name === 'W') {
    if (does('write')) return `A write still goes to every replica, but now waits for ${awaited(writeQuorum, setup)}.`;
    return options.writeBack ? undefined : 'No client writes in this run, so no request waits for W replicas.';
  }
  if (does('write') && !options.singleWriter)
    return `Reads, and writes that ask the replicas for the latest version, now wait for ${awaited(readQuorum, setup)}.`;
  return does('read')
    ? `A read still asks every replica, but now waits for ${awaited(readQuorum, setup)}.`
    : 'No client reads in this run, so no request waits for R replicas.';
}

function overlaps({ readQuorum, writeQuorum, replicas }: Setup): boolean {
  return readQuorum + writeQuorum > replicas.length;
}

function awaited(quorum: number, { replicas: { length } }: Setup): string {
  if (quorum === length) return `all ${length} to answer`;
  return quorum === 1 ? `only the fastest of the ${length}` : `the fastest ${quorum} of the ${length}`;
}
