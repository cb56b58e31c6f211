/** The option `channels`: a directed graph, written as `all` or as a list such as `S1->S2,S2-S3`. */
import { abridged, assert, fail, ok, type ProcessId, type Result } from '../../toolkit.ts';

type Channel = readonly [from: ProcessId, to: ProcessId];

export interface Neighbours {
  readonly incoming: readonly ProcessId[];
  readonly outgoing: readonly ProcessId[];
}

const CHANNEL = /^(\w+)\s*(?:(->|→|>)|<->|↔|-)\s*(\w+)$/;

export function parseChannels(text: string, processes: readonly ProcessId[]): Result<readonly Channel[], string> {
  if (text === 'all')
    return ok(processes.flatMap((from) => processes.filter((to) => to !== from).map((to): Channel => [from, to])));
  const channels: Channel[] = [];
  for (const item of text.split(',').map((one) => one.trim())) {
    const [, from, oneWay, to] = CHANNEL.exec(item) ?? [];
    if (from === undefined || to === undefined)
      return fail(
        `"${abridged(item, 40)}" is not a channel: write S1->S2 for one way or S1-S2 for both, with commas between them, or all`,
      );
    const unknown = [from, to].find((id) => !processes.includes(id));
    if (unknown !== undefined)
      return fail(`"${abridged(unknown, 40)}" is not a process of this run (${processes.join(', ')})`);
    if (from === to) return fail(`${from} cannot have a channel to itself`);
    channels.push([from, to]);
    if (oneWay === undefined) channels.push([to, from]);
  }
  return ok(channels);
}

/** In the order of `processes`. The scenario's parser has validated the text. */
export function neighboursOf(id: ProcessId, text: string, processes: readonly ProcessId[]): Neighbours {
  const channels = parseChannels(text, processes);
  assert(channels.ok, 'the channels are valid');
  return {
    incoming: processes.filter((peer) => channels.value.some(([from, to]) => from === peer && to === id)),
    outgoing: processes.filter((peer) => channels.value.some(([from, to]) => from === id && to === peer)),
  };
}
