/** The sentence of the moment: which place a command gets, and what the replicas make of the log. */
import { count, listOf } from '../../base/words.ts';
import { stateOf, type TraceEvent, type World } from '../../sim/define.ts';
import { stepOf } from './messages.ts';
import { replica } from './replica.ts';
import { digestOf, stateText } from './state-machine.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process, name, detail } = step;
  if (name === 'append')
    return `${process} puts the command of ${detail.command.split('/')[0]} at index ${detail.index}. Every replica will apply it there.`;
  if (name !== 'apply') return undefined;
  if (!detail.effective)
    return `${process} has applied ${detail.what} before. At index ${detail.index} it changes nothing.`;
  if (detail.replayed) return `${process} replays its log from index 1 to ${detail.index}: that restores its state.`;
  return ofLevel(detail.index, world());
}

/** News once all have come so far. */
function ofLevel(index: number, { processes }: World): string | undefined {
  const replicas = processes.flatMap(({ status, snapshot }) => {
    const state = status === 'crashed' ? undefined : stateOf(replica, snapshot);
    return state === undefined ? [] : [state];
  });
  if (replicas.length < 2 || replicas.some(({ applied }) => applied !== index)) return undefined;
  const [first] = replicas;
  const names = listOf(replicas.map(({ id }) => id));
  if (first === undefined) return undefined;
  if (replicas.some(({ logDigest }) => logDigest !== first.logDigest))
    return `${names} have applied ${count(index, 'command')}, but not in the same order.`;
  return new Set(replicas.map(({ state }) => digestOf(state))).size === 1
    ? `${names} have applied the same ${index === 1 ? 'entry' : `${index} entries`}. All have ${stateText(first.state)}.`
    : `${names} have applied the same log, but their states differ.`;
}
