/** The two costs of a timeout in the whole run: false suspicions, and the time until a crash is noticed. */
import type { Words } from '#say';
import { falseSuspicions, longestDetection, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import type { EndedRun, FoundStep, OutcomeTelling, Risk, Scenario, World } from '../../toolkit.ts';
import { inMs, isOriginal, joined, mistake, msText, stateIn, statesIn } from '../../toolkit.ts';
import { detector, keepsTimeout, pongSettles, restartsTimeout } from '../algorithm/detector.ts';
import { type Suspicion, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const broken = run.verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
  if (broken.includes('trusted-again')) return { result: 'allowed', text: strings.neverWithdrawn };
  const spans = opinionsOf(run);
  const late = spans.filter(({ state }) => state === 'late');
  const waiting = late.find(({ after }) => !after);
  const state = stateIn(detector, world, waiting?.observer);
  if (waiting && state?.crashNotice && !keepsTimeout(state) && broken.includes('completeness'))
    return { result: 'allowed', text: strings.onlyNotices(waiting.observer, waiting.subject), isKey: true };
  const unheard = late.find(
    ({ after, observer, subject }) => !after && stateIn(detector, world, observer)?.peers[subject]?.arrivals === 0,
  );
  if (unheard && broken.includes('completeness')) {
    const { observer, subject } = unheard;
    const missing = { type: ['Heartbeat', 'Pong'], from: subject, to: observer };
    return { result: 'allowed', text: strings.neverHeard(observer, subject), isKey: true, focus: { missing } };
  }
  if (broken.length > 0) return undefined;
  const delay = longestDetection(spans);
  const announced = stepsIn('suspect', run.trace).filter(({ detail }) => detail.announced);
  const noticed = byNoticeAndTimeout(late, announced) ?? (delay !== undefined && strings.noticedWithin(inMs(delay, 0)));
  const wrong = falseSuspicions(run.trace);
  const mistakes = wrong.length;
  if (announced.some(({ id }) => wrong.includes(id)))
    return { result: 'allowed', text: joined([strings.mistakeCount(mistakes), strings.noticeAfterRestart]) };
  const risk = riskIn(world, run.scenario);
  const cause = hasOnlyCrashes(run.scenario) ? risk : undefined;
  if (mistakes > 0)
    return {
      result: 'allowed',
      text: joined([noticed, cause ? strings.mistakeCount(mistakes) : strings.mistakes(mistakes), cause?.text]),
      risk: cause,
      assumes: [pongSettles, restartsTimeout],
      plain: joined([noticed, strings.mistakeCount(mistakes)]),
    };
  const safe = strings.noMistake;
  return unnoticedOutcome(spans) ?? { result: 'fine', text: joined([noticed, safe]), safe, risk };
}

/** Nothing but the usual delays can cause a false suspicion. */
function hasOnlyCrashes(scenario: Scenario): boolean {
  const { faults, network, model } = scenario;
  const isUsual =
    network.loss === 0 && !network.tail && model.timing !== 'asynchronous' && !model.gst && !model.service;
  return isUsual && isOriginal(scenario) && faults.every(({ kind }) => kind === 'crash' || kind === 'skew');
}

/** How long a crashed node was still trusted, by what ended that; undefined if no notice did. */
function byNoticeAndTimeout(
  late: ReturnType<typeof opinionsOf>,
  announced: readonly FoundStep<Suspicion>[],
): Words | undefined {
  const noticed = late.filter(({ after }) => after === 'down');
  const quick = noticed.filter(({ observer, subject, until }) =>
    announced.some(({ process, detail, at }) => process === observer && detail.process === subject && at === until),
  );
  if (quick.length === 0 || noticed.some(({ before = 'up' }) => before !== 'up')) return undefined;
  const slow = noticed.filter((one) => !quick.includes(one));
  const longest = (spans: typeof late) => inMs(Math.max(...spans.map(({ from, until }) => until - from)), 0);
  return joined([strings.byNotice(longest(quick)), slow.length > 0 && strings.byTimeout(longest(slow))]);
}

function riskIn(world: World, { network }: Scenario): Risk | undefined {
  const [fastest, slowest] = network.delay;
  const nodes = statesIn(detector, world);
  for (const node of nodes) {
    const isPing = node.style === 'ping';
    const period = Math.max(...nodes.filter((peer) => peer !== node).map((peer) => peer.period));
    const silence = isPing ? 2 * slowest : period + slowest - fastest;
    const tell = isPing ? strings.pongsTooSlow : strings.heartbeatsTooRare;
    if (silence > node.timeout) return { text: tell(msText(node.timeout), msText(silence)), damage: mistake.id };
  }
  return undefined;
}
