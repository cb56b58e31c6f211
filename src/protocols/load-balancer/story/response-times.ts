/** How long the client waited for its answers. */
import { say, type Words } from '#say';
import { type Micros, roundedLength, type Trace, type TrueTime } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';

interface Response {
  readonly sentAt: TrueTime;
  readonly time: Micros;
  readonly ok: boolean;
}

/** With fewer replies, the 99th percentile is simply the slowest. */
const FOR_PERCENTILE = 100;

/** By request, its first answer. */
export function answersSince(trace: Trace, since: TrueTime) {
  return new Map(
    stepsIn('answered', trace, { since })
      .reverse()
      .map((step) => [step.detail.request, step]),
  );
}

export function responsesSince(trace: Trace, since: TrueTime): readonly Response[] {
  const answers = answersSince(trace, since);
  return stepsIn('ask', trace, { since }).flatMap(({ at, detail }) => {
    const answer = answers.get(detail.request);
    return answer === undefined || at < since ? [] : [{ sentAt: at, time: answer.at - at, ok: answer.detail.ok }];
  });
}

export function tellResponseTimes(trace: Trace): Words {
  const times = responsesSince(trace, 0)
    .map(({ time }) => time)
    .sort((a, b) => a - b);
  const rank = (share: number) => roundedLength(times[Math.ceil(share * times.length) - 1] ?? 0);
  return say`The median response time is ${rank(0.5)}, and the ${times.length < FOR_PERCENTILE ? 'longest' : say`99th percentile`} ${rank(0.99)}.`;
}
