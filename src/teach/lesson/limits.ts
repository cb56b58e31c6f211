/** Bounds on a lesson: it may be a stranger's. */

/** A hundred steps with a scenario each. */
export const MAX_LESSON_BYTES = 512 * 1024;
/** An hour in class. */
export const MAX_STEPS = 100;
/** More than a screen of text. */
export const MAX_TEXT_LENGTH = 8_000;
/** One line: a question, a choice, a reason. */
export const MAX_LINE_LENGTH = 1_000;
export const MAX_CHOICES = 12;
/** From a thousandth of true time to a thousand times it. */
export const SPEEDS = { min: 0.001, max: 1000 } as const;
