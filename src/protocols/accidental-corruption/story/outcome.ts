/** Whether the client learned the right time, and how many answers its checks caught. */
import { say } from '#say';
import type { EndedRun, Fault, OutcomeTelling, Risk, Scenario, World } from '../../toolkit.ts';
import { count, inMs } from '../../toolkit.ts';
import { damageOf } from '../algorithm/lies.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isOutOfBound, wrongTime } from '../claims/claims.ts';

export function outcome(_: World, { scenario, trace }: EndedRun): OutcomeTelling {
  const [client] = scenario.processes;
  const accepted = stepsIn('accept', trace);
  const undecided = stepsIn('undecided', trace);
  const rounds = count(accepted.length + undecided.length, 'round');
  const worst = accepted.reduce((most, { at, detail }) => Math.max(most, Math.abs(detail.time - at)), 0);
  const wrong = accepted.filter(isOutOfBound).length;
  const risk = riskIn(scenario);
  if (wrong > 0) {
    const isMisled = stepsIn('correct', trace).some(({ detail }) => damageOf(detail).flips > 2);
    const cause =
      isMisled && scenario.processes.length === 2
        ? say`The Hamming code takes three flipped bits for one.`
        : say`None of its checks caught that.`;
    const text = say`<fault>${client} accepted a wrong time</fault> in ${wrong} of ${rounds}, off by up to ${inMs(worst, 0)}. ${risk?.text ?? cause}`;
    return { text, result: 'allowed', risk };
  }
  if (accepted.length === 0) return { text: say`The run ends before ${client} has accepted a time.`, result: 'open' };
  const caught = stepsIn('reject', trace).length + stepsIn('outvote', trace).length;
  const checks = caught === 0 ? '' : say` Its checks filtered out ${count(caught, 'answer')}.`;
  const corrected = stepsIn('correct', trace).filter(({ detail }) => detail.corrected === damageOf(detail).sent).length;
  const code = corrected === 0 ? '' : say` It corrected ${count(corrected, 'answer')}.`;
  const safe = say`Every time that ${client} accepted was within ${Math.ceil(worst / 1000)} ms of true time.`;
  const gaps = undecided.length === 0 ? '' : say` It got no time in ${undecided.length} of ${rounds}.`;
  return { safe, text: say`${safe}${code}${checks}${gaps}`, result: 'fine', risk };
}

/** A wrong time that passes the checksum and the range check is caught only by a majority that is right. */
function riskIn({ processes, faults, duration }: Scenario): Risk | undefined {
  const servers = processes.slice(1);
  const wrongAt = (time: number) => servers.filter((id) => faults.some((fault) => makesClockWrong(fault, id, time)));
  const length = Math.max(0, ...faults.filter(({ at }) => at < duration).map(({ at }) => wrongAt(at).length));
  if (2 * length <= servers.length) return undefined;
  const text =
    servers.length === 1
      ? 'The only server tells a wrong time, and no other can outvote it.'
      : say`${length} of ${servers.length} servers tell a wrong time, so a majority can agree on one.`;
  return { text, damage: wrongTime.id };
}

function makesClockWrong(fault: Fault, server: string, time: number): boolean {
  if (fault.at > time) return false;
  if (fault.kind === 'corrupt')
    return fault.process === server && fault.behaviour === 'ahead' && time < (fault.until ?? Infinity);
  return (fault.kind === 'skew' || fault.kind === 'drift') && fault.process === server;
}
