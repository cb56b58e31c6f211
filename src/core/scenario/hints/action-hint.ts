/** Messages for lines in the style of an exercise sheet, such as `T1 read x` and `@10ms S1 send S2`. */

import { listed, unknownWord } from '../../base/sentences.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { promptsOf } from '../../sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { FAULT_KINDS } from '../json/json-schema.ts';
import { printWord } from '../text/words.ts';

/** `r1(x)` and `w2[x]`, as textbooks write schedules. */
const SCHEDULE_STEP = /^([rw])(\d)[([](\w+)/i;

/** How to write what the line seems to mean. undefined: it names nobody who acts, or it is a request already. */
export function actionHint(
  line: readonly string[],
  protocol: ProtocolDefinition,
  processes: readonly ProcessId[],
  isValid: (line: string) => boolean,
): string | undefined {
  const isTimed = line[0]?.startsWith('@') === true;
  const words = line.slice(isTimed ? 1 : 0).map((word) => word.replace(/:$/, ''));
  const example = (lead: string, text: string) => {
    const whole = `${isTimed ? line[0] : '@10ms'} ${text}`.trim();
    return isValid(whole) ? lead + whole : '';
  };
  const [first = '', second = '', ...rest] = words;
  const own = protocol.ownOperations?.find(({ op }) => op === second.toLowerCase());
  if (own !== undefined && /^C\d+$/.test(first) && rest.some((word) => !/^\w+=/.test(word)))
    return `${own.op} ${example('is written like this: ', `${first} ${own.example}`) || `names its arguments${listed(Object.keys(own.takes))}`}${rest[0]?.includes('=') && Object.values(own.takes).includes('text') ? '; put a text with blanks in quotes' : ''}`;
  const operations = [...protocol.operations, ...(protocol.ownOperations ?? []).map(({ op }) => op)];
  if (isTimed && /^C\d+$/.test(first) && /^[A-Za-z][\w-]*$/.test(second) && !operations.includes(second))
    return unknownWord(second, `no operation of ${protocol.id}`, operations);
  if (FAULT_KINDS.some((kind) => kind === first) || /^C\d+$/.test(first)) return undefined;
  if (first === '' || first.includes('=') || FAULT_KINDS.some((kind) => kind === second)) return undefined;
  const byClient = (text: string) => `operations come from the clients C1, C2, …${example(': write ', text)}`;
  const [, letter, number, key] = SCHEDULE_STEP.exec(first) ?? [];
  if (letter !== undefined && operations.includes('read'))
    return byClient(`C${number} ${letter.toLowerCase() === 'r' ? `read ${key}` : `write ${key}=1`}`);
  const [verb = '', ...operands] = second.split(/[()]/).filter((part) => part !== '');
  const op = operations.find((one) => [one, `${one}s`].includes(verb.toLowerCase()));
  const transaction = /^T([1-8])$/i.exec(first)?.[1];
  if (op !== undefined) return byClient([`C${transaction ?? 1}`, op, ...operands, ...rest].join(' '));

  const parts = words.flatMap((word) => word.split(/-*>|→/));
  const named = parts.flatMap((part) => processes.filter((id) => id.toLowerCase() === part.toLowerCase()));
  const isActor = parts[0]?.toLowerCase() === named[0]?.toLowerCase() || /^[A-Z]\d+$/.test(first);
  const [actor = processes[0] ?? '', receiver] = named;
  const prompts = promptsOf(protocol, actor, processes);
  const names = (prompts.length > 0 ? prompts : protocol.timers).map(({ name }) => name);
  if (!isActor && first !== 'send' && !names.includes(first)) return undefined;
  if (transaction !== undefined && named.length === 0 && operations.length > 0)
    return `${byClient('')}: write a time, C${transaction} and an operation${listed(operations)}`;
  if (/^(?:receive|recv|deliver)/i.test(verb))
    return 'a message arrives by itself after the delay of the network: only its sender needs a line, with trigger';
  const name =
    prompts.find(({ to }) => to !== undefined && to === receiver)?.name ??
    names.find((one) => parts.includes(one) || parts.includes(`${one}s`) || one === `${verb}${receiver}`) ??
    names[0];
  const { takes } = prompts.find((one) => one.name === name) ?? {};
  const value = [...operands, ...rest].find((word) => word !== receiver && takes?.parse(word).ok);
  const timer = value === undefined ? name : printWord(`${name}:${value.replaceAll('"', '')}`);
  const ways = [
    ...(name === undefined
      ? []
      : [
          `to make a process act, use trigger with one of its timers${listed(names)}${example(': ', `trigger ${actor} timer=${timer}`)}`,
        ]),
    ...(operations.length === 0 ? [] : [`operations${listed(operations)} come from the clients C1, C2, …`]),
  ];
  return ways.length === 0 ? undefined : ways.join('; ');
}
