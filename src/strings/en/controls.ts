/** Parts that all pages share. */

export const couldNotLoad =
  'a part of the lab could not be loaded. If you are offline, reload the page when the network is back.';
export const menu = 'menu';
export const pause = 'Pause';
export const play = 'Play';
export const qrCodeOfTheLink = 'QR code of the link';
export const numberWanted = (label: string, min: number, max: string) => `${label}: a number from ${min} to ${max}`;
export const speed = 'Speed';
export const computingTheRun = 'Computing the run';
export const percentComputed = (percent: number) => `${percent} % computed`;
export const stopComputing = 'Stop computing';
export const continueComputing = 'Continue computing';
export const howToCompare = 'Click an event, then Shift-click another to compare them.';
export const howToCompareStamps = 'Press two events to compare them.';
export const howToCompareByTouch = 'Touch and hold an event to compare it with another.';

export const howToPress = 'Press any process or message in the picture.';
