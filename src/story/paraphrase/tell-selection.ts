/** A selection of events as a clause: "S1 sends “Vote” to S2 with term > 2". */

import * as strings from '#strings/paraphrase.ts';
import { own } from '../../core/base/own.ts';
import { pathText } from '../../core/sim/goal/values.ts';
import type { Selection } from '../../core/sim/selection/selection.ts';

export function tellSelection<Operand>(
  { kind, name, places, tests }: Selection<Operand>,
  tell: (operand: Operand) => string,
): string {
  const anyOf = (among: readonly Operand[]) => among.map(tell).reduce((one, other) => strings.or(one, other));
  const subjectless = own({ lost: strings.isLost, fault: strings.faultActs, moot: strings.faultIsMoot }, kind ?? '');
  const ownEnd = kind === 'send' ? 'from' : kind === 'receive' ? 'to' : 'on';
  const subject = kind && !subjectless && places.find(({ place }) => place === 'on' || place === ownEnd);
  const isOperation = kind === 'invoke' || kind === 'respond';
  const who = subject ? anyOf(subject.among) : isOperation ? strings.anyClient : strings.anyProcess;
  const role = name === 'role' && tests.find(({ path, by }) => path.join() === 'role' && by === '=');
  const named = name && strings.quoted(name);
  const transitive = own(
    { send: strings.sends, receive: strings.receives, invoke: strings.starts, respond: strings.ends },
    kind ?? '',
  );
  const clause = role
    ? strings.becomes(who, tell(role.value))
    : (transitive?.(who, named ?? (isOperation ? strings.anyOperation : strings.anyMessage)) ??
      [subjectless ?? intransitive(kind, who), named].filter(Boolean).join(' '));
  const phrases = { on: strings.on, to: strings.to, from: strings.from };
  const placed = places
    .filter((one) => one !== subject)
    .reduce((text, { place, among }) => phrases[place](text, anyOf(among)), clause);
  const tested = tests
    .filter((one) => one !== role)
    .map(({ path, by, value }) => `${pathText(path)} ${by} ${tell(value)}`);
  return tested.length === 0 ? placed : strings.having(placed, tested.join(', '));
}

function intransitive(kind: string | undefined, who: string): string {
  const verbs = {
    step: strings.takesStep,
    timer: strings.timerFires,
    crash: strings.crashes,
    restart: strings.restarts,
    pause: strings.pauses,
    resume: strings.resumes,
    clock: strings.clockChanges,
  };
  return own(verbs, kind ?? '')?.(who) ?? strings.anything;
}
