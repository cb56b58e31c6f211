/** Who votes, and what makes a majority, while the configuration changes (Ongaro's dissertation, §4.1 and §4.3). */

import { fewest, type ProcessId } from '../../toolkit.ts';
import { configuredAt } from './log.ts';
import type { Configuration } from './messages.ts';
import type { RaftContext } from './state.ts';

/** A server goes by the latest configuration in its log, committed or not. */
export function configurationOf({ log, self }: RaftContext): Configuration {
  return log.configured?.configuration ?? self.firstConfiguration;
}

export function configurationAt({ log, self }: RaftContext, index: number): Configuration {
  return configuredAt(log, index)?.configuration ?? self.firstConfiguration;
}

export function previousConfiguration({ log, self }: RaftContext): Configuration {
  return log.configured?.before?.configuration ?? self.firstConfiguration;
}

export function isConfigurationCommitted({ log, commitIndex }: RaftContext): boolean {
  return (log.configured?.index ?? 0) <= commitIndex;
}

export function isVoter({ voters, old }: Configuration, process: ProcessId): boolean {
  return voters.includes(process) || (old?.includes(process) ?? false);
}

/** In joint consensus, of both groups together. */
export function voterCount(context: RaftContext): number {
  const { voters, old = [] } = configurationOf(context);
  return new Set([...voters, ...old]).size;
}

/** A server that is being removed may still be needed as leader, until its removal is committed (§4.2.2). */
export function mayStand(context: RaftContext): boolean {
  const { id } = context.self;
  if (isVoter(configurationOf(context), id)) return true;
  return !isConfigurationCommitted(context) && isVoter(previousConfiguration(context), id);
}

/** Whether `count` of `all` voters are enough. The machine asks its rules; claims and extensions ask for a majority. */
type IsEnough = (count: number, all: number) => boolean;

const isMoreThanHalf: IsEnough = (count, all) => count > all / 2;

/** In joint consensus the old voters and the new must each have enough. */
function tallies(
  { voters, old }: Configuration,
  processes: readonly ProcessId[],
): readonly { count: number; all: number }[] {
  return (old ? [voters, old] : [voters]).map((group) => ({
    count: processes.filter((process) => group.includes(process)).length,
    all: group.length,
  }));
}

export function isQuorum(
  configuration: Configuration,
  processes: readonly ProcessId[],
  isEnough = isMoreThanHalf,
): boolean {
  return tallies(configuration, processes).every(({ count, all }) => isEnough(count, all));
}

/** How many more it takes, at least. */
export function missingFromQuorum(
  configuration: Configuration,
  processes: readonly ProcessId[],
  isEnough = isMoreThanHalf,
): number {
  return Math.max(0, ...tallies(configuration, processes).map(({ count, all }) => fewest(all, isEnough) - count));
}

/** The highest value above `floor` that a quorum has reached, or 0. `values` is by position in `processes`. */
export function reachedByQuorum(
  context: RaftContext,
  values: readonly number[],
  floor = 0,
  isEnough = isMoreThanHalf,
): number {
  const ahead = (value: number) => context.self.processes.filter((_, position) => (values[position] ?? 0) >= value);
  const candidates = values.filter((value, position) => value > floor && values.indexOf(value) === position);
  return (
    candidates.sort((a, b) => b - a).find((value) => isQuorum(configurationOf(context), ahead(value), isEnough)) ?? 0
  );
}

/** Whom a candidate asks. */
export function otherVoters(context: RaftContext): readonly ProcessId[] {
  const configuration = configurationOf(context);
  return context.self.peers.filter((peer) => isVoter(configuration, peer));
}

/** To whom a leader replicates: the voters, the learners, and removed servers that do not know it yet. */
export function followersOf(context: RaftContext): readonly ProcessId[] {
  const { self, change, leaving } = context;
  const configuration = configurationOf(context);
  if (configuration.voters.length === self.processes.length) return self.peers;
  const isLearner = (peer: ProcessId) => change?.target.includes(peer) ?? false;
  return self.peers.filter((peer) => isVoter(configuration, peer) || isLearner(peer) || leaving.includes(peer));
}
