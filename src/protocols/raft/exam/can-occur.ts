/** Can these logs occur? */

import { exam, joined, type RandomSource, type ViolatedClaim } from '../../toolkit.ts';
import {
  compareLogs,
  hasConflict,
  idsOf,
  lastTerm,
  logText,
  longestLength,
  majorityOf,
  type ServerLog,
  type Terms,
  termsIn,
} from './logs.ts';
import { model, type Servers } from './model.ts';
import { explainElection, type Voter, votersIn } from './past-elections.ts';
import * as strings from './strings.ts';

export const canOccur = exam<readonly Voter[]>({
  form: 'occur',
  id: 'occur-logs',
  title: strings.occurTitle,
  asks: strings.occurAsks,
  model: { ...model, read: votersIn, note: `${strings.logsNote} ${strings.occurNote}` },
  steps: [7, 9],
  interest(servers) {
    const isPlausible = servers.every(
      ({ log, term }) => log[0] === 1 && log.every((entry, place) => entry <= (log[place + 1] ?? term)),
    );
    if (!isPlausible || !hasConflict(servers) || termsIn(servers).length < 3 || longestLength(servers) > 5) return 0;
    return new Set(servers.map(({ log }) => logText(log))).size;
  },
  alter(servers, random) {
    const changed = random.oneOf(servers);
    const log = alteredLog(changed.log, random.oneOf(servers).log, random);
    return servers.map((one) => (one === changed ? { ...one, log } : one));
  },
  explain: explainElection,
  violated(servers) {
    const pairs = servers.flatMap((one, place) => servers.slice(place + 1).map((other) => [one, other] as const));
    return [
      ...pairs.map((pair) => mismatch(...pair)),
      ...pairs.map((pair) => twoLeaders(...pair)),
      ...servers.flatMap((one) => termsIn([one]).map((term) => lostElection(servers, one, term))),
    ].find(Boolean);
  },
});

function alteredLog(log: Terms, other: Terms, random: RandomSource): Terms {
  const place = random.within(1, log.length);
  return random.oneOf([
    other,
    log.toSpliced(place, 1),
    [...log, lastTerm(other)],
    [...log.slice(0, place), ...other.slice(place)],
  ]);
}

function mismatch(a: ServerLog, b: ServerLog): ViolatedClaim | undefined {
  const differs = a.log.findIndex((term, place) => term !== b.log[place]);
  const same = a.log.findLastIndex((term, place) => term === b.log[place]);
  if (differs < 0 || same < differs) return undefined;
  return { claim: strings.logMatching, because: strings.differBefore(a.id, b.id, same + 1, differs + 1) };
}

function twoLeaders(a: ServerLog, b: ServerLog): ViolatedClaim | undefined {
  const term = a.log.find((one) => b.log.includes(one) && a.log.indexOf(one) !== b.log.indexOf(one));
  if (term === undefined) return undefined;
  const because = strings.beginsTwice(term, a.id, a.log.indexOf(term) + 1, b.id, b.log.indexOf(term) + 1);
  return { claim: strings.oneLeader, because };
}

/** A server in a later term counts as a voter: a later leader may have sent it its entries after the vote (figure 8). */
function lostElection(servers: Servers, holder: ServerLog, term: number): ViolatedClaim | undefined {
  const elected = holder.log.filter((one) => one < term);
  const behind = servers.filter((one) => one.term < term);
  const ahead = servers.filter(
    (one) => one.term === term && lastTerm(one.log) < term && compareLogs(one.log, elected) > 0,
  );
  const votes = servers.length - behind.length - ahead.length;
  if (votes >= majorityOf(servers) || ahead.length === 0) return undefined;
  const because = joined([
    strings.wasElectedWith(holder.id, term, logText(elected)),
    strings.wereAhead(idsOf(ahead), term),
    behind.length > 0 && strings.neverInTerm(idsOf(behind), term),
    strings.tooFewVotes(votes, majorityOf(servers)),
  ]);
  return { claim: strings.electionRestriction, because };
}
