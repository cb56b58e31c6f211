/** The bar of tools below the picture. */

export const tools = 'Faults and requests';
export const TITLES = { crash: 'Crash', pause: 'Pause', cut: 'Cut link', skew: 'Skew clock', partition: 'Partition' };
export const pauseAProcess = 'Pause a process';
export const crashAProcess = 'Crash a process';
export const otherFaults = 'Other faults';
export const healAll = 'Heal all';
export const healAllHint = 'Restarts and resumes every process, and repairs every link';
export const nothingToHeal = 'There is nothing to heal.';

export const pressToCrash = 'Press a process to crash or restart it.';
export const pressToPause = 'Press a process to pause or resume it.';
export const pressSender = 'Press a link, or its sender.';
export const pressReceiver = (sender: string) => `From ${sender}: now press the receiver.`;
export const pressToSkew = 'Press a process.';
export const pressOneSide = 'Press everyone on one side.';
export const split = 'Split';
export const noTimeOfDay = 'Nobody reads the time of day in this run, so only the speed of a clock can matter.';

export const howLong = 'How long';
export const untilHealed = 'Until healed';
export const forTime = (time: string) => `For ${time}`;
export const direction = 'Direction';
export const bothWays = 'Both ways';
export const oneWay = 'One way';
export const byHowMuch = 'By how much';
export const ahead = (time: string) => `${time} ahead`;
export const back = (time: string) => `${time} back`;
export const twiceAsFast = 'Twice as fast';
export const halfAsFast = 'Half as fast';

export const chooseRequest = 'Choose the key, the value and the client';
export const operation = 'Operation';
export const key = 'Key';
export const value = 'Value';
export const client = 'Client';
export const anyClient = 'Any client';
export const done = 'Done';
