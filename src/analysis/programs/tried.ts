/** The coverage of a test: the conditions that it tried, and those that it did not. */
import { count, lengthText, listOf } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { isCut } from './faults.ts';
import { hasStaleEnding } from './live/live-services.ts';
import type { TestResult } from './result.ts';
import type { Tape } from './tape.ts';

/** A run that ends early does not reach all its faults. */
export function faultsReached({ faults, duration }: Tape): readonly Fault[] {
  return faults.filter(({ at }) => at <= duration);
}

/** Sentences. */
export function whatWasTried(result: TestResult): readonly string[] {
  const { tape, history, messages } = result;
  const { settings, services, delay, repeatable } = tape;
  const faults = faultsReached(tape);
  const ofKind = (kind: Fault['kind']): number => faults.filter((fault) => fault.kind === kind).length;
  const [cuts, kills, pauses] = [faults.filter(isCut), ofKind('crash'), ofKind('pause')];
  const others = faults.length - cuts.length - kills - pauses - ofKind('restart');
  const hasTraffic = messages.betweenServers > 0;
  const isStale = services.includes('seq-kv') && hasStaleEnding(settings) && history.some(({ final }) => final);
  const tried = [
    count(history.length, 'operation'),
    cuts.length > 0 && partitionsText(cuts, result),
    kills > 0 && count(kills, 'kill'),
    pauses > 0 && count(pauses, 'pause'),
    others > 0 && `${count(others, 'fault')} of messages`,
    hasTraffic && delay[0] < delay[1] && 'delays that vary',
    isStale && 'a seq-kv that prefers old values in the last operations',
  ];
  const untried = [
    cuts.length === 0 && settings.nodeCount > 1 && 'partitions',
    kills === 0 && 'kills',
    pauses === 0 && 'pauses',
    hasTraffic && others === 0 && delay[0] === delay[1] && 'messages out of order',
    isStale && 'stale answers from seq-kv between the load and the final reads',
    repeatable && 'threads that run in parallel',
  ];
  return [...sentence('Tried', tried), ...sentence('Not tried', untried)];
}

function partitionsText(cuts: readonly Fault[], { history, tape }: TestResult): string {
  const until = (fault: Fault): number => Math.min(endOf(fault) ?? fault.at, tape.duration);
  const longest = Math.max(...cuts.map((fault) => until(fault) - fault.at));
  const lastAt = history.findLast(({ final }) => !final)?.invokeAt ?? 0;
  const isToTheEnd = cuts.some((fault) => fault.at <= lastAt && lastAt < until(fault));
  // One partition can take several faults.
  const { size } = new Set(cuts.map(({ at }) => at));
  const ending = isToTheEnd ? `${size > 1 ? 'one ' : ''}until the load ended` : 'not at the last operation';
  return `${count(size, 'partition')} (${size > 1 ? 'up to ' : ''}${lengthText(longest)}, ${ending})`;
}

function sentence(lead: string, parts: readonly (string | false)[]): readonly string[] {
  const items = parts.filter((part) => part !== false);
  return items.length === 0 ? [] : [`${lead}: ${listOf(items)}.`];
}
