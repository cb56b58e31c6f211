/** The words, colours and dashes that the lab gives a diagram's messages. */

import { own } from '../../../core/base/own.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { withLabels } from '../../../story/message-labels.ts';
import { withNames } from '../../../story/names.ts';
import { DATA_HUES } from '../../colors.ts';
import { wordsOfMessage } from '../../scene/input/messages.ts';
import { epochOf, type RoleSpan } from '../../timeline/lanes/lane-spans.ts';
import type { DiagramChoices, Grouping } from './choices.ts';
import { type Arrow, DASHED } from './content.ts';

type Detail = NonNullable<RoleSpan['detail']>;

const DASHES = [undefined, DASHED, '11 5 1 5', '14 6', '2 5', '11 4 1 4 1 4'];
/** The first roles of a run say what its protocol calls an epoch. */
const ROLES_READ = 50;

/** A message says its term or ballot. A caption could give a stamp away, so an exercise only names the kind. */
export function messageWords(run: Simulation, { isBlank }: DiagramChoices): (send: EventId) => string {
  const { trace, protocol } = run;
  const roles = trace.steps('role').slice(0, ROLES_READ);
  const name = roles.map((id) => epochOf(trace.extra(id) as Detail)?.name).find(Boolean) ?? ''; // of a `role` step
  return (send) => {
    const type = trace.word(send);
    if (isBlank) return withLabels(protocol, run.scenario).messages.find((one) => one.type === type)?.title ?? type;
    const words = wordsOfMessage(run, run, send);
    const carried: Detail[string] | undefined = own(Object(payloadOf(trace, send)), name);
    const epoch = carried === undefined ? undefined : epochOf({ [name]: carried });
    if (epoch === undefined) return words;
    if (typeof carried === 'number') return words.includes(name) ? words : `${words} (${epoch.text})`;
    // A ballot is known by its form. It follows the first word, so that it is not taken for the ballot of a value.
    const ballot = withNames(run, epoch.text.slice(name.length + 1));
    return words.includes(ballot) ? words : words.replace(/^[^\s:]*/, (first) => `${first} (${ballot})`);
  };
}

/** Where a protocol records a cut, the messages that only serve the recording are dashed. */
export function withLooks(run: Simulation, choices: DiagramChoices, arrows: readonly Arrow[]): readonly Arrow[] {
  const { trace, protocol } = run;
  // All messages of a sheet have one type, so there the first word of the label is the kind.
  const kindOf = ({ send, from }: Arrow) =>
    protocol.logicalClock === undefined
      ? trace.word(send)
      : /^[^\s(:[]*/.exec(arrows.find((one) => one.from === from && one.words?.lines)?.words?.text ?? '')?.[0];
  const placesBy = (grouping: Grouping) => {
    if (grouping === 'none') return undefined;
    const keys = arrows.map((arrow) => (grouping === 'kind' ? kindOf(arrow) : trace.from(arrow.send)));
    const groups = [...new Set(keys)];
    return keys.map((key) => groups.indexOf(key));
  };
  const [hues, dashes] = [placesBy(choices.coloursBy), placesBy(choices.dashesBy)];
  return arrows.map((arrow, index) => {
    const isMarker = protocol.cut?.messages.includes(trace.word(arrow.send)) === false;
    return {
      ...arrow,
      hue: hues && DATA_HUES[(hues[index] ?? 0) % DATA_HUES.length],
      dash: dashes ? DASHES[(dashes[index] ?? 0) % DASHES.length] : isMarker ? DASHED : undefined,
    };
  });
}
