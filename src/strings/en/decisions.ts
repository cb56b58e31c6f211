/** What a run says about its rules. */
import { say, type Words } from '../say.ts';
export const canGoOn = 'Every process can go on under the changed rules.';
export const cannotGoOn = (process: string) => `${process} cannot go on: the algorithm has no next step for its state.`;
export const lacks = (process: string, missing: string) => `${process} cannot go on: it has no ${missing}.`;
export const metFlood = (time: string, count: number) =>
  `At ${time} the run meets a limit of the lab: a flood of more than ${count} messages. No claim is judged after that.`;
export const metLargestNumber = (time: string) =>
  `At ${time} the run meets a limit of the lab: a number grows too large. No claim is judged after that.`;
export const titleDiffers = (process: string) => `Changed rule at ${process}`;

export const crashes = (process: string) => say`${process} crashes.`;
export const restarts = (process: string) => say`${process} restarts.`;
export const usesFlaw = (flaw: string) => say`This step uses the flaw “${flaw}”.`;
export const doesNotApply = (rule: string) => say`After the change, this rule does not apply here: “${rule}”`;
export const isLeftOut = (rule: string) => say`This rule is left out: “${rule}”`;

export const saysYes = (rule: string, reason: string) =>
  say`The changed rule “${rule}” says yes, but the original says no: ${reason}.`;
export const saysNo = (rule: string, reason: string) =>
  say`The changed rule “${rule}” says no, but the original says yes: ${reason}.`;
export const gives = (rule: string, now: string, original: string) =>
  say`The changed rule “${rule}” gives ${now}, but the original gives ${original}.`;
export const notChecked = (comparison: string) => `not checked: ${comparison}`;
export const shouldBe = (working: string, value: string) => `${working}, should be ${value}`;

export const neverUsed = (rule: string) => say`This run never uses the changed rule “${rule}”.`;
export const decidesAlike = (rule: string) =>
  say`In this run, the changed rule “${rule}” always decides like the original.`;
export const withOriginal = (text: Words) => say`With the original rules: ${text}`;
export const besideOriginal = (text: string) => say`Compared with the original rules: ${text}`;
export const notWithOriginal = 'That does not happen with the original rules.';
export const originalDoesMore = 'The original rules get more of this work done.';
export const moreMessages = (count: number, usual: number) =>
  say`The run takes ${count} messages, but only ${usual} with the original rules.`;
export const notCompared = 'The run is too large to compare with the original rules.';
export const originalBreaks = 'That run breaks a claim, though.';
export const oneOfSeveral = (count: number) => say`The rule is asked ${count} times in this step. In one case:`;
export const noProof = 'The changed rule may still fail in another run.';
export const alsoInStep = (text: Words) => say`Also in this step: ${text}`;
