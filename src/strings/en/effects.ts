/** What a fault or another edit changes. */
import { say, type Words } from '../say.ts';

export const nobodyReacts = 'No process sends or decides anything differently.';
export const noClaimBreaks = 'No claim breaks.';
export const anotherBreaks = 'Another claim breaks either way.';
export const withoutIt = (text: Words) => say`Without it: ${text}`;
export const harmAnyway = 'The run goes wrong without it too.';
export const notComputed = 'Its effect was not computed, because the run is too long or its code too slow.';

export const atTheEnd = 'The run ends at that instant.';
export const isDownAlready = (process: string) => `${process} is down already.`;
export const doesNotArrive = 'The message does not arrive either way.';
export const noneArrives = (count: number) => `The ${count} messages do not arrive either way.`;
export const allOnTime = 'The links deliver these messages at the same times without the fault.';
export const bringsFault = (other: string) => `Without this fault, ${other} would not happen.`;
export const preventsFault = (other: string) => `Without this fault, there would be another: ${other}.`;
export const redirectsFault = (other: string, process: string) =>
  `Without this fault, ${other} would hit ${process} instead.`;
export const bringsRequest = (client: string, operation: string) =>
  `Without this fault, ${client} would not make its request “${operation}”.`;
export const preventsRequest = (client: string, operation: string) =>
  `Without this fault, ${client} would also request “${operation}”.`;
export const timersIgnoreJumps = 'Timers use the monotonic clock, which does not jump.';
export const noTimerFires = (process: string) =>
  `No timer of ${process} fires at another time, and its clock changes none of its messages.`;
export const noTraffic = 'No message crosses those links in that time.';
export const outOfService = 'A new request would get no answer.';
export const avoidsDamage = 'It hides what goes wrong in this run.';
export const lessUndone = 'Less work stays undone.';
export const savesClaim = (finding: Words) => say`Without it, a claim would break like this: “${finding}”`;

export const faultAt = (title: string, time: string) => `“${title}” (${time})`;

export const ruleOnlyOfOthers = 'Only other processes use this rule in this run.';
export const ruleDoesNotShow = 'The rule gives another result, but no message or step depends on it here.';
export const optionNeeds = (need: string) => `The option counts only with ${need}.`;
export const optionNotNeeded = (hint: string) => `Nothing in this run depends on this setting. (${hint})`;

export const stoppedAnyway = 'Another fault already stops the same messages.';

export const lostAnyway = 'The link delivers the message at the same time without the fault.';
export const ruleAgrees = (old: string, result: string) =>
  `The rule was “${old}”. At each use both versions give the same result, such as ${result}.`;
export const ruleAlwaysSays = (old: string, isYes: boolean, reason: string) =>
  `The rule was “${old}”. At each use both versions say ${isYes ? 'yes' : 'no'}, as with ${reason}.`;
export const ruleNotAsked = (rule: string, section: string) =>
  `No process gets to use this rule, from the part “${section}”: “${rule}”`;
export const ruleNotNeeded = (rule: string) => `Nothing in this run depends on this rule: “${rule}”`;
export const mattersIn = (title: string) => `It matters in the run “${title}”.`;
export const timerIsSet = (time: string, process: string, timer: string, length: string, before: string) =>
  `At ${time}, ${process} sets its timer “${timer}” to ${length} instead of ${before}.`;
export const timerIsStopped = (length: string) => `That wait is over after ${length}, before either value.`;
export const timerOutlastsRun = 'With either value, it has not fired when the run ends.';

export const nobodyGivesUp = 'No client uses up its tries, with either value.';

export const optionIsCapped = (limit: number) =>
  `Both values count as ${limit}, the most that this run’s processes allow.`;
export const ruleNeeds = (need: string) => `The rule counts only with ${need}.`;
export const hitsOtherMessage = (words: string, usual: string) =>
  `Another fault now hits “${words}” instead of “${usual}”.`;
export const breaksEarlier = 'The claim is already broken when this fault acts.';
export const workIsDoneEarlier = (time: string) => `The planned work is done at ${time}, before this fault acts.`;
export const beforeTheEdit = (text: Words) => say`Before the edit: ${text}`;
export const wentWrongBefore = 'The run went wrong before the edit too.';
export const lostAtCrashedAnyway = (process: string) => `The message is lost either way, because ${process} is down.`;
export const lostOnCutAnyway = 'The message is lost either way, because its link is cut.';
export const droppedAnyway = 'Another fault already drops this message.';
export const didNothing = (reason: Words) => say`The fault did nothing. ${reason}`;
export const didNoHarm = (reason: Words) => say`With the fault: ${reason}`;
export const requestsAreDoneEarlier = (time: string) =>
  `The last request is answered at ${time}, before this fault acts.`;
export const sameOutcomeWithout = 'The outcome is the same without this edit.';
export const ruleIsNotNeeded = 'Nothing in this run depends on that rule.';
export const messagesAreSentEarlier = (time: string) =>
  `The last message that matters is sent at ${time}, before this fault acts.`;
export const clientIsDown = (client: string) => `While ${client} is down, it sends no request and gets no answer.`;
export const noRequestTests = 'No request tests this edit.';
export const endsWellAnyway = 'Some things happen differently, but no claim breaks and no more work fails.';
export const nothingFails = 'No claim breaks, and no more work fails.';
