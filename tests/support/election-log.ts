/** A log without clocks. Only a hint can tell that line 5 names a leader. */
export const ELECTION_LOG = [
  '10:00:01 S1 became candidate at term 1',
  '10:00:01 S2 grants a vote',
  '10:00:02 S1 became leader at term 1',
  '10:00:03 S3 stores <b>x</b> & y',
  '10:00:05 S2 wears the crown in term 2',
  '10:00:05 S1 became follower at term 2',
  'the cable is back',
  '10:00:06 S3 stores z',
  '10:00:07 S2 commits z',
].join('\n');
