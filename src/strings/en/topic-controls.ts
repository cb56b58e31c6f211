/** The actions and settings beside the figure. */

export const actions = 'Actions';
export const settings = 'Settings';
export const allSettings = 'All settings';
export const write = 'Write';
export const read = 'Read';
export const crash = (process: string) => `Crash ${process}`;
export const loss = 'Message loss';
export const duplicate = 'Duplicates';
export const delay = 'Message delay';
export const on = 'on';
export const off = 'off';
export const other = 'Other';
export const varies = 'varies';
export const setTo = (setting: string, value: string) => `${setting}: ${value}`;
export const needs = (setting: string) => `This has an effect only with ${setting}.`;
export const actsAt = (process: string) => `${process} is selected.`;
export const pressAProcess = 'Press a process first to act there.';
export const deselect = 'Deselect';
export const nobodyIs = (role: string) => `No process is “${role}” from now on.`;
export const noSuchMessage = 'This run sends no such message.';
export const neverHappens = 'This run has no moment for that.';
export const isDoneAlready = 'This run has that fault already.';
export const hasNoClient = 'This run has no client that can do that.';
export const wentBack = (time: string) => `The run went back to ${time}, where that can happen.`;
