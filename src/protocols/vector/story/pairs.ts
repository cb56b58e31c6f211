/** How many pairs of a run's events are ordered, and how many are concurrent. */
import { say, type Words } from '#say';
import { leadsTo } from '../../common/stamped-events.ts';
import { count, countWhile, type Trace } from '../../toolkit.ts';

export function tellPairs(trace: Trace): Words | undefined {
  const events = [...trace.steps('stamp')];
  if (events.length < 2) return undefined;
  const lanes = trace.lanes.map((_, lane) => events.filter((id) => trace.lane(id) === lane));
  let ordered = 0;
  for (const event of events)
    for (const lane of lanes) ordered += countWhile(lane, (id) => id < event && leadsTo(trace, id, event));
  const concurrent = (events.length * (events.length - 1)) / 2 - ordered;
  if (concurrent === 0) return 'The vectors put all events in one order. No two are concurrent.';
  if (ordered === 0) return 'The vectors order no pair of events. All are concurrent.';
  const verb = (pairs: number) => (pairs === 1 ? 'is' : 'are');
  return say`${count(ordered, 'pair')} of events ${verb(ordered)} ordered. ${concurrent} more ${verb(concurrent)} concurrent.`;
}
