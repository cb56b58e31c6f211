/** Migrates answers from release 04da6e8, which stored a name for each choice where we now store a letter. */
import { letterOf } from '../../../teach/lesson/ids.ts';

/** `choices` has the old names in id order, and is empty for pick questions. `right` is in today's format. */
type OldQuestion = readonly [lesson: string, step: number, choices: readonly string[], right: readonly string[]];

const QUESTIONS: readonly OldQuestion[] = [
  ['raft/electing-a-leader', 1, ['2', '3', '5'], ['b']],
  ['raft/electing-a-leader', 2, [], ['S3']],
  ['raft/electing-a-leader', 3, ['1', '2', '3', '4'], ['c']],
  ['raft/what-a-majority-keeps', 1, ['yes', 'later', 'no'], ['c']],
  // All events of the process at that instant count as the same answer.
  ['raft/what-a-majority-keeps', 2, [], Array.from({ length: 31 }, (_, index) => String(2970 + index))],
  ['raft/figure-8', 1, ['yes', 'no'], ['b']],
  ['raft/figure-8', 4, ['yes', 'no'], ['b']],
  ['raft/links-and-clocks', 0, ['yes', 'no'], ['b']],
  ['raft/links-and-clocks', 2, ['yes', 'no'], ['b']],
  ['raft/what-a-read-may-show', 0, ['yes', 'no'], ['b']],
  ['lamport/one-counter', 1, ['1', '2', '3'], ['c']],
  ['lamport/one-counter', 2, ['before', 'concurrent', 'after'], ['b']],
  ['vector/component-by-component', 1, ['0 2 2', '2 2 1', '2 2 2'], ['c']],
  ['vector/component-by-component', 2, ['before', 'concurrent', 'after'], ['b']],
  ['dvv/siblings', 0, ['tea', 'milk', 'milk tea'], ['c']],
  ['dvv/siblings', 2, ['1', '2', 'more'], ['c']],
  ['chain/a-chain-that-mends', 0, [], ['S1-C1']],
  ['chain/a-chain-that-mends', 1, ['nothing', 'reads', 'both'], ['b']],
  ['chain/a-chain-that-mends', 2, ['dropped', 'resent', 'clients'], ['b']],
  ['chain/a-chain-that-mends', 3, ['head', 'tail', 'none'], ['b']],
  ['chain/what-a-chain-costs', 0, ['nobody', 'writes', 'both'], ['b']],
  ['craq/clean-and-dirty', 1, ['new', 'old', 'ask'], ['c']],
  ['links/from-datagrams-to-streams', 1, ['yes', 'no'], ['a']],
  ['accidental-corruption/cheap-tests', 1, ['near', 'mean'], ['a']],
  ['process-models/what-survives-a-crash', 1, ['all', 'less'], ['a']],
  ['timing-models/what-a-timeout-means', 0, ['none', 'some'], ['a']],
  ['byzantine-generals/three-are-too-few', 1, ['attack', 'retreat', 'none'], ['b']],
  ['byzantine-generals/three-are-too-few', 3, ['same', 'differ'], ['a']],
  ['timeouts/one-picture', 1, ['yes', 'no'], ['a']],
  ['ping-heartbeat/silence', 2, ['no', 'withdrawn', 'kept'], ['b']],
  ['phi-accrual/a-level', 2, ['none', 'learnt', 'on'], ['b']],
  ['retry-storm/storm', 1, ['passes', 'stays'], ['b']],
  ['lease/who-holds-it', 1, ['at-once', 'ttl', 'restart'], ['b']],
  ['lease/who-holds-it', 2, ['stops', 'writes', 'refused'], ['b']],
  ['fencing/thirty-three-after-thirty-four', 0, ['taken', 'refused'], ['b']],
  ['fencing/thirty-three-after-thirty-four', 2, ['both', 'nobody'], ['b']],
  ['drift-skew/how-sure-is-a-clock', 1, ['less', 'between', 'more'], ['b']],
  ['ntp/four-timestamps', 2, ['nothing', 'half', 'whole'], ['b']],
  ['quorum-membership/am-i-dead', 1, ['stops', 'declared'], ['a']],
  ['monotonic/two-clocks', 1, ['right', 'long', 'negative'], ['b']],
  ['lww/which-write-was-last', 1, ['1', '2', 'both'], ['a']],
  ['consensus/one-value', 1, ['blue', 'red', 'nothing'], ['b']],
  ['consensus/one-value', 4, ['yes', 'no'], ['b']],
  ['smr/same-log-same-state', 1, ['same', 'other'], ['a']],
  ['smr/same-log-same-state', 2, ['1', '2', '3'], ['c']],
  ['truetime/waiting-out-uncertainty', 1, ['x', 'y'], ['a']],
  ['tcp-reliability/finding-a-loss', 1, ['timer', 'duplicates', 'nothing'], ['b']],
  ['tcp-connection/cost-of-a-connection', 0, ['half', 'one-and-a-half', 'never'], ['b']],
  ['tcp-flow/closed-window', 1, ['stuck', 'receiver', 'probe'], ['c']],
  ['tcp-congestion/saw-tooth', 3, ['same', 'near', 'far'], ['b']],
  ['rpc/asked-twice', 1, ['1', '2'], ['b']],
  ['dns/seen-late', 1, ['now', 'stored', 'changed'], ['b']],
  ['head-of-line-blocking/head-of-line', 1, ['none', 'few', 'most'], ['c']],
  ['udp-game/late-or-lost', 2, ['fresher', 'same', 'older'], ['c']],
];

/** Converts an answer to today's format. `isRight` comes from the table, because that release did not store it. */
export function upgradeAnswer(lesson: string, step: number, given: string): { answer: string; isRight: boolean } {
  const [, , choices = [], right = []] = QUESTIONS.find(([name, place]) => name === lesson && place === step) ?? [];
  const answer = choices.includes(given) ? letterOf(choices.indexOf(given)) : given;
  return { answer, isRight: right.includes(answer) };
}
