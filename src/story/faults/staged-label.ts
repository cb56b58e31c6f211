/** The label of a fault with a role, a condition or a kind of message: `S4 (leader) is down, after it sends “entry 3”`. */

import * as strings from '#strings/staging.ts';
import { own } from '../../core/base/own.ts';
import { abridged, lengthText } from '../../core/base/words.ts';
import type { ConditionMet, Fault, Staging } from '../../core/model/scenario.ts';
import { inWords } from '../../core/sim/define/messages.ts';
import { follow } from '../../core/sim/goal/values.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { ordinalIn } from '../../core/sim/selection/selection.ts';
import { messagesIn, processesIn, startingAt, withProcesses } from '../../core/sim/staging/lines.ts';
import { readRole } from '../../core/sim/staging/roles.ts';
import { hasBegun, hitsAllOfKind, IT, UNRESOLVED, withoutIt } from '../../core/sim/staging/written.ts';
import { type Awaited, awaitedBy, NOUNS } from './awaited-event.ts';

export type Labelling = Partial<Pick<ProtocolDefinition, 'roles' | 'caption' | 'stepLabels'>>;

/** A shorter wait is not worth its words, µs. */
const LEAST_WAIT = 1_000;
/** A place with its processes, a test of a field, or a word. */
const PART = /(?:from|on|to) \w+(?:, ?\w+)*|[\w.]+ ?[!<=>]+ ?(?:'[^']*'|\S+)|\S+/g;

/** `describe` labels a plain fault. */
export function stagedLabel(
  fault: Fault,
  staging: Staging<Fault>,
  protocol: Labelling,
  describe: (fault: Fault) => string,
): string {
  const { line, condition, met, isHit } = staging;
  const messages = messagesIn(withoutIt(line, met));
  if (messages !== undefined && isHit && !hitsAllOfKind(fault)) return describe(fault);
  const awaited = condition === undefined || met ? undefined : awaitedBy(condition, protocol);
  const words = awaited
    ? ofWaiting(fault, line, awaited, describe)
    : messages === undefined
      ? describe(hasBegun(fault) ? withRoleTitles(fault, line, protocol) : line)
      : ofMessages(fault, messages);
  if (condition === undefined || isHit) return words;
  const isAtTaker = awaited?.role !== undefined && processesIn(line).some((word) => [IT, awaited.role].includes(word));
  // "The next leader" says when.
  if (isAtTaker && NOUNS.includes(awaited.role) && line.at < LEAST_WAIT) return words;
  const event = met
    ? eventWords(met, 'process' in fault && fault.process === met.it ? strings.it : (met.it ?? ''), protocol)
    : awaited?.words;
  if (line.at >= LEAST_WAIT) return strings.longAfter(words, lengthText(line.at), event ?? `“${abridged(condition)}”`);
  return event ? strings.after(words, event) : strings.when(words, abridged(condition));
}

/** The fault as it is before the run has found its time and its target, so that its label gives neither away. */
export function beforeTarget(fault: Fault): Fault {
  if (fault.staged === undefined) return fault;
  const { line, condition, plain } = fault.staged;
  return { ...fault, staged: { line, condition, plain: startingAt(plain, UNRESOLVED) } };
}

function ofWaiting(fault: Fault, line: Fault, { who, role }: Awaited, describe: (fault: Fault) => string): string {
  const messages = messagesIn(line);
  if (messages !== undefined) return ofMessages(fault, messages).replace(/\b(from|to|on) it\b/, `$1 ${who}`);
  const words = describe(withProcesses(line, (word) => (word === IT || word === role ? who : word)));
  return words.startsWith(who) ? words.charAt(0).toUpperCase() + words.slice(1) : words;
}

function ofMessages(fault: Fault, messages: string): string {
  const words = inReadingOrder(messages).replace(/(\w+)\.length([>=])0\b/g, (_, list, by) =>
    (by === '>' ? strings.having : strings.lacking)(list),
  );
  const which = hitsAllOfKind(fault)
    ? strings.every(words)
    : words.replace(/^first (.*)/, (_, rest) => strings.next(rest));
  if (fault.kind === 'delay') return strings.delayed(lengthText(fault.by), which);
  return (fault.kind === 'drop' ? strings.dropped : strings.duplicated)(which);
}

/** A line may give its parts in any order, and no kind: `to S2 from S1` is read as `message from S1 to S2`. */
function inReadingOrder(messages: string): string {
  const parts: readonly string[] = messages.match(PART) ?? [];
  const places = ['from ', 'on ', 'to '].flatMap((place) => parts.filter((part) => part.startsWith(place)));
  const tests = parts.filter((part) => /[=<>]/.test(part));
  const names = parts.filter((part) => !places.includes(part) && !tests.includes(part));
  const hasKind = names.some((name) => ordinalIn(name) === undefined);
  return [...names, ...(hasKind ? [] : [strings.message]), ...places, ...tests].join(' ');
}

function withRoleTitles(fault: Fault, line: Fault, { roles = [] }: Labelling): Fault {
  const titled = (id: string, word = id) => {
    const { role } =
      (word !== id &&
        readRole(
          word,
          roles.map((one) => one.id),
        )) ||
      {};
    const title = roles.find((one) => one.id === role)?.title;
    return title ? `${id} (${title})` : id;
  };
  if ('groups' in fault && 'groups' in line) {
    // After `rest`, words and processes no longer line up.
    const words = line.groups.map((group, side) => (group.length === fault.groups[side]?.length ? group : []));
    return {
      ...fault,
      groups: fault.groups.map((group, side) => group.map((id, place) => titled(id, words[side]?.[place]))),
    };
  }
  const words = [...processesIn(line)];
  return withProcesses(fault, (id) => titled(id, words.shift()));
}

export function eventWords(
  { said }: Pick<ConditionMet, 'said'>,
  who: string,
  { caption, roles, stepLabels = {} }: Labelling,
): string | undefined {
  const { kind, name = '', data = null } = said ?? {};
  if (kind === 'send' || kind === 'receive')
    return (kind === 'send' ? strings.sends : strings.receives)(who, abridged(caption?.(name, data) ?? name, 40));
  if (kind === 'lost') return strings.messageIsLost;
  if (kind === 'timer') return strings.timerRunsOut(inWords(name).toLowerCase());
  if (kind === 'invoke') return strings.startsOperation(who, name);
  if (kind === 'respond') return strings.getsAnswer(who, name);
  const role = name === 'role' ? roles?.find(({ id }) => id === follow(data, ['role'])) : undefined;
  if (kind !== 'step') return undefined;
  if (role) return strings.becomes(who, role.title);
  // The data are the detail of the step for which the label is declared.
  const words = own(stepLabels, name)?.(data as never)?.text ?? inWords(name).toLowerCase();
  return who === strings.it ? strings.itsStep(words) : strings.stepAt(words, who);
}
