import { expect, it } from 'vitest';
import { judgeOpenRun } from '../../../../src/app/tools/rules/open-run.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { runOf } from '../../../support/failing-changes.ts';
import { textOf } from '../../../support/gallery-run.ts';

const RAFT = 'raft processes=3 duration=1s; @500ms C1 write x';

it.each([
  [/^$/, true, `${RAFT}; rule enough-votes "votes = servers"`],
  [/^In this run, .* always decides like the original.$/, true, `${RAFT}; rule one-vote "votedFor = none"`],
  [/breaks a claim. That does not/, false, `${RAFT}; @900ms wipe S1; rule enough-copies "true"`],
  [/work undone. That does not/, false, `${RAFT}; @0s crash S3; rule enough-votes "votes = servers"`],
  [/breaks a claim. That also/, true, `${textOf('consensus/ignore-accepted')}; rule next-round "myRound + 2"`],
  [/limit of the lab/, false, 'lamport; rule on-receive "clock + received + 1"'],
])('says %s of the open run', (text, isClear, lines) => {
  expect(atOnce(judgeOpenRun(runOf(lines)))).toEqual({ text: expect.stringMatching(text), isClear });
});
